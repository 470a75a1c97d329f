package io.supervised.cdi.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.cluster.tls.CertificateFiles;
import io.supervised.engine.cluster.tls.Credentials;
import io.supervised.engine.cluster.tls.KeyStoreFiles;
import io.supervised.engine.cluster.tls.LocalSecret;
import io.supervised.engine.cluster.tls.PemFiles;
import io.supervised.engine.cluster.tls.SharedSecret;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a node shows to others, by its configuration. */
class CredentialsReaderTest {

  private static final String SECRET = "known-to-our-nodes-alone";

  private final Map<String, String> values = new HashMap<>();
  private final ConfigReader reader = TestSettings.reader(values);

  private Optional<Credentials> read() {
    return reader.node().cluster().credentials();
  }

  @Test
  void a_secret_is_all_that_hosts_beyond_this_machine_need() {
    values.put("supervised.transport.hosts", "198.51.100.1,198.51.100.2,198.51.100.3");
    values.put("supervised.transport.bind-address", "198.51.100.1");
    values.put("supervised.transport.secret", SECRET);
    assertThat(read()).containsInstanceOf(SharedSecret.class);
    assertThat(reader.problems()).isEmpty();
  }

  @Test
  void loopback_has_a_generated_secret_unless_it_is_insecure_or_has_its_own() {
    assertThat(reader.node().cluster().authentication()).contains(LocalSecret.ofUser());
    values.put("supervised.transport.hosts", "127.0.0.1");
    assertThat(reader.node().cluster().authentication()).contains(LocalSecret.ofUser());
    values.put("supervised.transport.insecure", "true");
    assertThat(reader.node().cluster().authentication()).isEmpty();
    values.put("supervised.transport.secret", SECRET);
    assertThat(reader.node().cluster().authentication()).containsInstanceOf(SharedSecret.class);
    assertThat(reader.problems()).isEmpty();
  }

  @Test
  void certificates_can_be_files_or_key_stores() {
    values.put("supervised.transport.tls.certificate", "/tls/tls.crt");
    values.put("supervised.transport.tls.key", "/tls/tls.key");
    values.put("supervised.transport.tls.trust", "/tls/ca.crt");
    values.put("supervised.transport.tls.peers", "*.shop.svc, shop");
    PemFiles files =
        new PemFiles(Path.of("/tls/tls.crt"), Path.of("/tls/tls.key"), Path.of("/tls/ca.crt"));
    assertThat(read())
        .contains(new CertificateFiles(files, List.of("*.shop.svc", "shop"), List.of("127.0.0.1")));
    values.clear();
    values.put("supervised.transport.tls.key-store", "keys.p12");
    values.put("supervised.transport.tls.key-store-password", "one");
    values.put("supervised.transport.tls.trust-store", "trust.p12");
    assertThat(read())
        .contains(new CertificateFiles(
            new KeyStoreFiles(Path.of("keys.p12"), "one", Path.of("trust.p12"), ""),
            List.of(),
            List.of("127.0.0.1")));
    assertThat(reader.problems()).isEmpty();
  }

  @Test
  void a_wrong_secret_is_refused_and_never_told() {
    values.put("supervised.transport.secret", "too-short");
    assertThat(read()).isEmpty();
    assertThat(reader.problems())
        .singleElement()
        .asString()
        .contains("supervised.transport.secret", "at least 16 characters")
        .doesNotContain("too-short");
  }

  @Test
  void files_that_belong_together_are_all_asked_for() {
    values.put("supervised.transport.tls.key", "/tls/tls.key");
    assertThat(read()).isEmpty();
    assertThat(reader.problems())
        .hasSize(2)
        .anySatisfy(problem -> assertThat(problem).contains("tls.certificate"))
        .anySatisfy(problem -> assertThat(problem).contains("tls.trust"));
  }

  @Test
  void two_ways_at_once_are_refused() {
    values.put("supervised.transport.secret", SECRET);
    values.put("supervised.transport.secret-file", "/run/secrets/shop");
    reader.node();
    assertThat(reader.problems())
        .singleElement()
        .asString()
        .contains("only one of")
        .doesNotContain(SECRET);
  }
}
