package io.supervised.engine.cluster.tls;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.StartupException;
import io.supervised.engine.cluster.tls.TestCertificateAuthority.Issued;
import io.supervised.engine.problem.Problem;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.wildfly.security.asn1.DERDecoder;
import org.wildfly.security.x500.X500;

/** Certificates that an operator provides. */
@Tag("proves:trust")
@Tag("slow")
class CertificateFilesTest {

  private static final TlsExchange GOOD = new TlsExchange("hello", "hello");

  @TempDir
  Path folder;

  /** Shared, because the generation of an RSA key takes seconds. */
  private static TestCertificateAuthority company;

  private static KeyPair keys;

  @BeforeAll
  static void create_the_authority() throws GeneralSecurityException {
    company = new TestCertificateAuthority("company");
    keys = TestCertificateAuthority.pair("EC");
  }

  private static TlsSocketFactory node(CertificateFiles.Format files, List<String> peers) {
    return TlsSocketFactory.of(
        new CertificateFiles(files, peers, List.of("host-1", "host-2")), "node");
  }

  /** A node on that host. */
  private TlsSocketFactory on(String host) throws GeneralSecurityException, IOException {
    Path own = Files.createDirectories(folder.resolve(host));
    return node(
        company.files(own, company.issue(host, keys, TestCertificateAuthority.A_DAY)), List.of());
  }

  @Test
  void one_certificate_can_serve_all_nodes() throws Exception {
    assertThat(TlsExchange.between(on("shop"), on("shop"))).isEqualTo(GOOD);
  }

  @Test
  void each_listed_host_may_have_its_own_certificate() throws Exception {
    assertThat(TlsExchange.between(on("host-2"), on("host-1")).acceptor()).isEqualTo("hello");
  }

  @Test
  void a_certificate_of_the_same_authority_for_another_name_is_refused() throws Exception {
    assertThat(TlsExchange.between(on("payroll"), on("host-2")).acceptor())
        .contains("[payroll, payroll]");
  }

  @Test
  void peers_can_be_named_by_patterns() throws Exception {
    PemFiles files =
        company.files(folder, company.issue("a.shop.svc", keys, TestCertificateAuthority.A_DAY));
    assertThat(TlsExchange.between(
            node(files, List.of("*.shop.svc")), node(files, List.of("*.SHOP.*"))))
        .isEqualTo(GOOD);
    assertThatThrownBy(() -> node(files, List.of("*.bank.svc")))
        .isInstanceOf(StartupException.class)
        .hasMessageContaining("a.shop.svc")
        .hasMessageContaining("*.bank.svc");
  }

  @Test
  void a_new_certificate_applies_from_the_next_connection() throws Exception {
    PemFiles files =
        company.files(folder, company.issue("shop", keys, TestCertificateAuthority.A_DAY));
    CertificateFiles credentials = new CertificateFiles(files, List.of(), List.of());
    Credentials.Content before = credentials.read();
    assertThat(credentials.read()).isEqualTo(before);
    company.files(
        folder,
        company.issue("shop", TestCertificateAuthority.pair("EC"), TestCertificateAuthority.A_DAY));
    assertThat(credentials.read()).isNotEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"PRIVATE KEY", "RSA PRIVATE KEY", "EC PRIVATE KEY"})
  void keys_are_read_in_each_pem_format(String label) throws Exception {
    KeyPair pair = TestCertificateAuthority.pair(label.startsWith("EC") ? "EC" : "RSA");
    PemFiles files =
        company.files(folder, company.issue("shop", pair, TestCertificateAuthority.A_DAY));
    byte[] key = pair.getPrivate().getEncoded();
    if (!label.equals("PRIVATE KEY")) {
      key = label.startsWith("EC") ? Sec1.of(pair) : inner(key);
    }
    String text = TestCertificateAuthority.pem(label, key).replace("\n", "\r\n");
    Files.writeString(files.key(), "\uFEFFBag Attributes\r\n" + text);
    assertThat(TlsExchange.between(node(files, List.of()), node(files, List.of())))
        .isEqualTo(GOOD);
  }

  /** Extracts the key that PKCS #8 wraps. */
  private static byte[] inner(byte[] key) {
    DERDecoder in = new DERDecoder(key);
    in.startSequence();
    in.skipElement();
    in.skipElement();
    return in.decodeOctetString();
  }

  @Test
  void key_stores_are_supported() throws Exception {
    Issued issued = company.issue("shop", keys, TestCertificateAuthority.A_DAY);
    KeyStore own = KeyStore.getInstance("PKCS12");
    own.load(null, null);
    own.setKeyEntry(
        "shop", issued.key(), "one".toCharArray(), new Certificate[] {issued.certificate()});
    KeyStore trust = KeyStore.getInstance("PKCS12");
    trust.load(null, null);
    trust.setCertificateEntry("company", company.certificate);
    KeyStoreFiles stores =
        new KeyStoreFiles(stored(own, "keys", "one"), "one", stored(trust, "trust", "two"), "two");
    assertThat(TlsExchange.between(node(stores, List.of()), node(stores, List.of())))
        .isEqualTo(GOOD);
    KeyStore jks = KeyStore.getInstance("JKS");
    jks.load(null, null);
    jks.setCertificateEntry("company", company.certificate);
    KeyStoreFiles noPassword =
        new KeyStoreFiles(stores.keys(), "one", stored(jks, "jks", "two"), "");
    assertThat(TlsExchange.between(node(noPassword, List.of()), node(stores, List.of())))
        .isEqualTo(GOOD);
    KeyStoreFiles wrong = new KeyStoreFiles(stores.keys(), "three", stores.trust(), "two");
    assertThatThrownBy(() -> node(wrong, List.of()))
        .isInstanceOf(StartupException.class)
        .hasMessageContaining("the password of " + stores.keys() + " is wrong")
        .hasMessageNotContaining("three");
  }

  private Path stored(KeyStore store, String name, String password)
      throws IOException, GeneralSecurityException {
    Path file = folder.resolve(name);
    try (OutputStream out = Files.newOutputStream(file)) {
      store.store(out, password.toCharArray());
    }
    return file;
  }

  @Test
  void an_unusable_certificate_is_refused_at_startup_with_the_reason() throws Exception {
    assertRefused(
        company.issue("shop", keys, TestCertificateAuthority.A_DAY.negated()), "NotAfter");
    assertRefused(
        company.issue(
            "shop", keys, TestCertificateAuthority.A_DAY, List.of(X500.OID_KP_SERVER_AUTH)),
        "client authentication");
    assertRefused(
        new Issued(
            company.issue("shop", keys, TestCertificateAuthority.A_DAY).certificate(),
            TestCertificateAuthority.pair("EC").getPrivate()),
        "the key does not belong to the certificate");
    assertRefused(
        new TestCertificateAuthority("other").issue("shop", keys, TestCertificateAuthority.A_DAY),
        "certification path");
  }

  private void assertRefused(Issued issued, String reason)
      throws IOException, GeneralSecurityException {
    PemFiles files = company.files(folder, issued);
    assertThatThrownBy(() -> node(files, List.of()))
        .isInstanceOf(StartupException.class)
        .hasMessageContaining(reason);
  }

  @Test
  void the_error_names_a_missing_or_unsuitable_file() throws Exception {
    PemFiles files =
        company.files(folder, company.issue("shop", keys, TestCertificateAuthority.A_DAY));
    Files.writeString(
        files.key(), TestCertificateAuthority.pem("ENCRYPTED PRIVATE KEY", new byte[9]));
    assertThatThrownBy(() -> node(files, List.of()))
        .hasMessageContaining("the key in " + files.key() + " is encrypted");
    Files.writeString(files.key(), "nothing");
    assertThatThrownBy(() -> node(files, List.of())).hasMessageContaining("has no private key");
    Files.delete(files.key());
    assertThatThrownBy(() -> node(files, List.of()))
        .hasMessageContaining("there is no file " + files.key());
  }

  @ParameterizedTest
  @ValueSource(strings = {"::1", "[::1]", "0:0:0:0:0:0:0:0001"})
  void ipv6_addresses_match_in_any_spelling(String peer) throws Exception {
    PemFiles files = company.files(
        folder, company.issue("0:0:0:0:0:0:0:1", keys, TestCertificateAuthority.A_DAY));
    assertThat(node(files, List.of(peer)).isSecure()).isTrue();
    assertThatThrownBy(() -> node(files, List.of("::2"))).hasMessageContaining("SUPV00382");
  }

  @Test
  void an_expiry_is_a_problem_from_the_notice_until_the_renewal() throws Exception {
    CertificateMonitor monitor =
        new CertificateMonitor("transport", "node", on("shop").context(), Duration.ofHours(1));
    Instant expiry = monitor.expiry().orElseThrow();
    monitor.check(expiry.minus(Duration.ofHours(2)));
    assertThat(monitor.problem()).isEmpty();
    monitor.check(expiry.minusSeconds(1));
    assertThat(monitor.problem()).map(Problem::kind).contains("certificate-expiring");
    monitor.check(expiry.plusSeconds(1));
    assertThat(monitor.problem()).map(Problem::kind).contains("certificate-expired");
    company.files(folder.resolve("shop"), company.issue("shop", keys, Duration.ofDays(9)));
    await().atMost(SOON).until(() -> {
      monitor.check(expiry);
      return monitor.problem().isEmpty();
    });
  }
}
