package io.supervised.engine.cluster.tls;

import io.supervised.engine.base.text.Quotes;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.crypto.spec.SecretKeySpec;
import javax.net.ssl.SSLContext;

/**
 * A secret that all nodes of a cluster share. Each node derives its own certificate from it every day.
 *
 * <p>For rotation, several secrets can be separated by white space: the first is used, and all are accepted.
 */
public final class SharedSecret implements Credentials {

  /** An attacker who has seen a certificate could guess a shorter secret. */
  private static final int MIN_LENGTH = 16;

  /** The requirements for a secret, for error messages. */
  public static final String REQUIREMENTS = "at least " + MIN_LENGTH
      + " characters without spaces, the same on all nodes; 'openssl rand -base64 32'"
      + " generates a suitable value";

  private final SecretSource text;
  private final String cluster;
  private final Clock clock;
  private final Map<String, SecretKeySpec> keys = new HashMap<>();

  private interface SecretSource {
    String read() throws IOException;
  }

  private SharedSecret(SecretSource text, String cluster, Clock clock) {
    this.text = text;
    this.cluster = cluster;
    this.clock = clock;
  }

  /** A secret that never changes while the node runs. The same text yields different keys in another cluster. */
  public static SharedSecret of(String secret, String cluster, Clock clock) {
    return new SharedSecret(() -> secret, cluster, clock);
  }

  /** The secret in a file, which may change. */
  public static SharedSecret in(Path file, String cluster, Clock clock) {
    AtomicBoolean warned = new AtomicBoolean();
    SecretSource source = () -> {
      String text = CredentialFiles.readText(file);
      if (Quotes.surroundAnItem(text) && !warned.getAndSet(true)) {
        TlsLog.LOG.quotedSecret(file);
      }
      return text;
    };
    return new SharedSecret(source, cluster, clock);
  }

  /** Whether each secret in a text has the minimum length. */
  public static boolean isLongEnough(String text) {
    return splitSecrets(text).stream().allMatch(secret -> secret.length() >= MIN_LENGTH);
  }

  /** The secrets in a text. */
  private static List<String> splitSecrets(String text) {
    return List.of(text.strip().split("\\s+"));
  }

  @Override
  public Content read() throws IOException {
    String present = text.read();
    if (!isLongEnough(present)) {
      throw new IOException("the secret is too short; it needs " + REQUIREMENTS);
    }
    return new DailyContent(this, splitSecrets(present), LocalDate.now(clock));
  }

  /** Derives only the keys of new secrets: a derivation takes about a second, and the node makes no connection meanwhile. */
  synchronized List<SecretKeySpec> keysOf(List<String> secrets) throws GeneralSecurityException {
    keys.keySet().retainAll(secrets);
    for (String secret : secrets) {
      if (!keys.containsKey(secret)) {
        keys.put(secret, SecretAuthority.derive(secret, cluster));
      }
    }
    return secrets.stream().map(keys::get).toList();
  }

  /** The input for one day's certificates. */
  private record DailyContent(SharedSecret source, List<String> secrets, LocalDate day)
      implements Content {

    @Override
    public SSLContext context(String node) throws GeneralSecurityException, IOException {
      return new SecretAuthority(source.keysOf(secrets)).context(node, source.clock);
    }

    @Override
    public String toString() {
      return "secret of cluster " + source.cluster + " on " + day;
    }
  }
}
