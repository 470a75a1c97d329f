package io.supervised.engine.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.StartupException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that know one secret, and others. */
@Tag("proves:trust")
class SharedSecretTest {

  private static final String SECRET = "correct horse battery".replace(' ', '-');
  private static final String OTHER = "another-secret-of-somebody";
  private static final Talk GOOD = new Talk("hello", "hello");

  private static final Clock CLOCK = Clock.systemUTC();

  /** Shared, because deriving a key takes a second. */
  private static final TlsSockets MEMBER = node(SECRET, CLOCK);

  private static TlsSockets node(String secret, Clock at) {
    return TlsSockets.of(SharedSecret.of(secret, "shop", at), "node");
  }

  @Test
  void nodes_with_the_same_secret_understand_each_other() throws Exception {
    assertThat(Talk.between(node(SECRET, CLOCK), MEMBER)).isEqualTo(GOOD);
  }

  @Test
  void a_node_with_another_secret_is_refused_and_told_so() throws Exception {
    Talk talk = Talk.between(node(OTHER, CLOCK), MEMBER);
    assertThat(talk.caller()).contains("different secret");
    assertThat(talk.called()).contains("rejected");
  }

  @Test
  void the_same_secret_in_another_cluster_is_another_one() throws Exception {
    TlsSockets bank = TlsSockets.of(SharedSecret.of(SECRET, "bank", CLOCK), "node");
    assertThat(Talk.between(bank, MEMBER).caller()).contains("cluster name");
  }

  @Test
  void a_node_that_does_not_encrypt_is_refused_by_name() throws Exception {
    assertThat(Talk.between(Sockets.PLAIN, MEMBER).called()).isEqualTo("it does not use TLS");
  }

  @Test
  void clocks_may_be_hours_apart_but_not_weeks() throws Exception {
    TlsSockets late = node(SECRET, Clock.offset(CLOCK, Duration.ofHours(-20)));
    assertThat(Talk.between(late, MEMBER)).isEqualTo(GOOD);
    assertThat(Talk.between(MEMBER, late)).isEqualTo(GOOD);
    Clock wrong = Clock.offset(CLOCK, Duration.ofDays(-14));
    assertThat(Talk.between(MEMBER, node(SECRET, wrong)).caller()).contains("NotAfter");
  }

  @Test
  void while_a_secret_is_changed_both_are_accepted() throws Exception {
    TlsSockets changing = node(OTHER + "\n" + SECRET + "\n", CLOCK);
    TlsSockets prepared = node(SECRET + " " + OTHER, CLOCK);
    assertThat(Talk.between(MEMBER, prepared)).isEqualTo(GOOD);
    assertThat(Talk.between(changing, prepared)).isEqualTo(GOOD);
    assertThat(Talk.between(changing, MEMBER).caller()).contains("rejected");
  }

  @Test
  void a_short_secret_is_refused_without_saying_it() {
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
  void a_certificate_is_made_anew_every_day() throws IOException {
    SharedSecret today = SharedSecret.of(SECRET, "shop", CLOCK);
    SharedSecret tomorrow =
        SharedSecret.of(SECRET, "shop", Clock.offset(CLOCK, Duration.ofDays(1)));
    assertThat(tomorrow.read()).isNotEqualTo(today.read());
  }
}
