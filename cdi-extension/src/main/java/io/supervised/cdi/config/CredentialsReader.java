package io.supervised.cdi.config;

import io.supervised.engine.cluster.peer.Discovery;
import io.supervised.engine.cluster.peer.NodePorts;
import io.supervised.engine.cluster.tls.Authentication;
import io.supervised.engine.cluster.tls.CertificateFiles;
import io.supervised.engine.cluster.tls.KeyStoreFiles;
import io.supervised.engine.cluster.tls.LocalSecret;
import io.supervised.engine.cluster.tls.PemFiles;
import io.supervised.engine.cluster.tls.ServerCertificate;
import io.supervised.engine.cluster.tls.SharedSecret;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the credentials of the transport, in one of four forms, and those of the admin endpoint. */
record CredentialsReader(Keys keys) {

  static final String SECRET = "supervised.transport.secret";

  private static final String SECRET_FILE = "supervised.transport.secret-file";
  private static final String TLS = "supervised.transport.tls.";
  private static final String CERTIFICATE = TLS + "certificate";
  private static final String KEY = TLS + "key";
  private static final String TRUST = TLS + "trust";
  private static final String KEY_STORE = TLS + "key-store";
  private static final String TRUST_STORE = TLS + "trust-store";
  private static final String PEERS = TLS + "peers";
  private static final String ADMIN_TLS = "supervised.admin.tls.";
  private static final String PATH = "the path of a file";

  /** Whether connections are to be encrypted. */
  boolean areGiven() {
    return Stream.of(SECRET, SECRET_FILE, CERTIFICATE, KEY_STORE)
        .anyMatch(key -> keys.raw(key).isPresent());
  }

  /** How this node authenticates; empty if it is declared insecure, or the configuration is wrong. */
  Optional<Authentication> credentials(String cluster, Discovery discovery) {
    List<Authentication> ways = new ArrayList<>();
    Clock clock = Clock.systemUTC();
    secret().ifPresent(secret -> ways.add(SharedSecret.of(secret, cluster, clock)));
    path(SECRET_FILE).ifPresent(file -> ways.add(SharedSecret.in(file, cluster, clock)));
    List<String> peers = peers();
    List<String> hosts =
        discovery.endpoints().stream().map(NodePorts::host).distinct().toList();
    forms().forEach(form -> ways.add(new CertificateFiles(form, peers, hosts)));
    if (ways.size() > 1) {
      keys.problem(
          SECRET,
          "...",
          "only one of this key, " + SECRET_FILE + ", " + CERTIFICATE + ", " + KEY_STORE);
    }
    // beyond loopback, the TransportReader demands credentials
    if (!areGiven() && !keys.flag(TransportReader.INSECURE, false)) {
      ways.add(LocalSecret.ofUser());
    }
    return ways.stream().findFirst();
  }

  /** The certificate of the admin endpoint; empty if none is configured, or the configuration is wrong. */
  Optional<ServerCertificate> adminCertificate() {
    String storeKey = ADMIN_TLS + "key-store";
    List<Path> pem = together(ADMIN_TLS + "certificate", ADMIN_TLS + "key");
    Optional<Path> store = path(storeKey);
    String password = password(storeKey);
    if (pem.isEmpty()) {
      return store.map(file -> ServerCertificate.keyStore(file, password));
    }
    store.ifPresent(file -> keys.problem(
        storeKey, file.toString(), "no value, since " + ADMIN_TLS + "certificate is set"));
    return Optional.of(ServerCertificate.pem(pem.get(0), pem.get(1)));
  }

  private Optional<String> secret() {
    Optional<String> secret = keys.raw(SECRET);
    boolean quoted = secret.filter(CredentialsReader::isQuoted).isPresent();
    if (quoted || !secret.map(SharedSecret::isLongEnough).orElse(true)) {
      keys.problem(SECRET, secret.orElseThrow(), SharedSecret.REQUIREMENTS);
      return Optional.empty();
    }
    return secret;
  }

  private List<CertificateFiles.Format> forms() {
    List<CertificateFiles.Format> forms = new ArrayList<>();
    List<Path> pem = together(CERTIFICATE, KEY, TRUST);
    if (!pem.isEmpty()) {
      forms.add(new PemFiles(pem.get(0), pem.get(1), pem.get(2)));
    }
    List<Path> stores = together(KEY_STORE, TRUST_STORE);
    String ofKeys = password(KEY_STORE);
    String ofTrust = password(TRUST_STORE);
    if (!stores.isEmpty()) {
      forms.add(new KeyStoreFiles(stores.get(0), ofKeys, stores.get(1), ofTrust));
    }
    return forms;
  }

  private String password(String store) {
    return keys.warningOfQuotes(store + "-password").orElse("");
  }

  /** Reads paths that must be set together; empty if none is set, or one is missing or invalid. */
  private List<Path> together(String... needed) {
    List<String> given =
        Stream.of(needed).filter(key -> keys.raw(key).isPresent()).toList();
    if (given.isEmpty()) {
      return List.of();
    }
    List<Path> paths = new ArrayList<>();
    for (String key : needed) {
      if (given.contains(key)) {
        path(key).ifPresent(paths::add);
      } else {
        keys.problem(key, "", PATH + ", since " + given.get(0) + " is set");
      }
    }
    return paths.size() == needed.length ? paths : List.of();
  }

  private Optional<Path> path(String key) {
    Optional<String> content = keys.raw(key).filter(value -> Secrets.isFileContent(key, value));
    if (content.isPresent()) {
      keys.problem(key, content.get(), "the path of an existing file, not its content");
      return Optional.empty();
    }
    return keys.text(key, PATH, CredentialsReader::isPath).map(Path::of);
  }

  private static boolean isPath(String text) {
    try {
      return !isQuoted(text) && !Path.of(text).toString().isEmpty();
    } catch (InvalidPathException none) {
      return false;
    }
  }

  private List<String> peers() {
    return keys.text(PEERS, "comma-separated certificate names", text -> !isQuoted(text)).stream()
        .flatMap(names -> Stream.of(names.split(",")))
        .map(String::trim)
        .filter(name -> !name.isEmpty())
        .toList();
  }

  private static boolean isQuoted(String text) {
    return text.startsWith("\"") || text.startsWith("'");
  }
}
