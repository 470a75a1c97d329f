package io.supervised.engine.cluster.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.StartupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Authentication between nodes with the same secret and with different ones. */
@Tag("proves:trust")
@Tag("slow")
class SharedSecretTest {

  private static final String SECRET = "correct horse battery".replace(' ', '-');
  private static final String OTHER = "another-secret-of-somebody";
  private static final TlsExchange GOOD = new TlsExchange("hello", "hello");

  private static final Clock CLOCK = Clock.systemUTC();

  /** Shared, because deriving a key takes a second. */
  private static final TlsSocketFactory MEMBER = node(SECRET, CLOCK);

  private static TlsSocketFactory node(String secret, Clock at) {
    return TlsSocketFactory.of(SharedSecret.of(secret, "shop", at), "node");
  }

  @Test
  void nodes_with_the_same_secret_can_communicate() throws Exception {
    assertThat(TlsExchange.between(node(SECRET, CLOCK), MEMBER)).isEqualTo(GOOD);
  }

  @Test
  void a_rotation_derives_each_key_once() throws Exception {
    SharedSecret source = SharedSecret.of(SECRET, "shop", CLOCK);
    List<SecretKeySpec> before = source.keysOf(List.of(SECRET, OTHER));

    List<SecretKeySpec> after = source.keysOf(List.of(OTHER, SECRET));

    assertThat(after.get(0)).isSameAs(before.get(1)).isNotEqualTo(before.get(0));
    assertThat(after.get(1)).isSameAs(before.get(0));
  }

  @Test
  void a_node_with_another_secret_is_refused_with_the_reason() throws Exception {
    TlsExchange exchange = TlsExchange.between(node(OTHER, CLOCK), MEMBER);
    assertThat(exchange.initiator()).contains("different secret");
    assertThat(exchange.acceptor()).contains("rejected");
  }

  @Test
  void the_same_secret_with_another_cluster_name_is_refused() throws Exception {
    TlsSocketFactory bank = TlsSocketFactory.of(SharedSecret.of(SECRET, "bank", CLOCK), "node");
    assertThat(TlsExchange.between(bank, MEMBER).initiator()).contains("cluster name");
  }

  @Test
  void a_node_without_tls_is_refused_with_the_reason() throws Exception {
    assertThat(TlsExchange.between(NodeSocketFactory.PLAIN, MEMBER).acceptor())
        .isEqualTo("it does not use TLS");
  }

  @Test
  void clocks_may_be_hours_apart_but_not_weeks() throws Exception {
    TlsSocketFactory late = node(SECRET, Clock.offset(CLOCK, Duration.ofHours(-20)));
    assertThat(TlsExchange.between(late, MEMBER)).isEqualTo(GOOD);
    assertThat(TlsExchange.between(MEMBER, late)).isEqualTo(GOOD);
    Clock wrong = Clock.offset(CLOCK, Duration.ofDays(-14));
    assertThat(TlsExchange.between(MEMBER, node(SECRET, wrong)).initiator()).contains("NotAfter");
  }

  @Test
  void both_secrets_are_accepted_during_a_rotation() throws Exception {
    TlsSocketFactory changing = node(OTHER + "\n" + SECRET + "\n", CLOCK);
    TlsSocketFactory prepared = node(SECRET + " " + OTHER, CLOCK);
    assertThat(TlsExchange.between(MEMBER, prepared)).isEqualTo(GOOD);
    assertThat(TlsExchange.between(changing, prepared)).isEqualTo(GOOD);
    assertThat(TlsExchange.between(changing, MEMBER).initiator()).contains("rejected");
  }

  @Test
  void a_short_secret_is_refused_without_being_revealed() {
    assertThatThrownBy(() -> node("tiny-one", CLOCK))
        .isInstanceOf(StartupException.class)
        .hasMessageContaining("at least 16 characters")
        .hasMessageNotContaining("tiny-one");
  }

  @Test
  void a_secret_in_a_file_is_renewed_without_a_restart(@TempDir Path folder) throws Exception {
    Path file = folder.resolve("secret");
    Files.writeString(file, SECRET);
    SharedSecret secret = SharedSecret.in(file, "shop", CLOCK);
    Credentials.Content before = secret.read();
    assertThat(secret.read()).isEqualTo(before);
    Files.writeString(file, OTHER);
    assertThat(secret.read()).isNotEqualTo(before);
    assertThat(before.toString()).doesNotContain(SECRET);
  }

  @Test
  void the_certificate_is_renewed_every_day() throws IOException {
    SharedSecret today = SharedSecret.of(SECRET, "shop", CLOCK);
    SharedSecret tomorrow =
        SharedSecret.of(SECRET, "shop", Clock.offset(CLOCK, Duration.ofDays(1)));
    assertThat(tomorrow.read())
        .usingRecursiveComparison()
        .ignoringFields("source")
        .isNotEqualTo(today.read());
  }
}
