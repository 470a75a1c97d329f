package io.supervised.tck.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.tck.server.ServerResult.Outcome;
import io.supervised.tck.server.kind.Servers;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class ServersPageTest {

  @Test
  void the_published_page_is_read_without_loss() throws IOException {
    String page = Files.readString(Path.of("../docs/reference/servers.md"));

    assertThat(ServersPage.parse(page).text()).isEqualTo(page);
  }

  @Test
  void a_run_replaces_its_own_row_and_notes_and_keeps_the_others() {
    ServersPage first = new ServersPage();
    first.put(
        Subject.ORDER_SERVICE, Servers.named("wildfly"), row("Old", Outcome.FAILS, "outdated"));
    first.put(
        Subject.ORDER_SERVICE, Servers.named("liberty"), row("Other", Outcome.LIMIT, "reason"));

    ServersPage second = ServersPage.parse(first.text());
    second.put(Subject.ORDER_SERVICE, Servers.named("wildfly"), row("New", Outcome.WORKS, ""));

    assertThat(second.text())
        .contains("| New (`wildfly`) | None | **JAX-RS")
        .contains("| Other (`liberty`) | **the recipe** (unavailable): reason | **JAX-RS")
        .doesNotContain("| Old ", "outdated");
  }

  @Test
  void a_check_that_is_newer_than_the_page_counts_as_not_tested() {
    String page = """
        ## Order service

        **Checked:** the recipe.

        | Old (`wildfly`) | None | None |
        """;

    assertThat(ServersPage.parse(page).text()).contains("| Old (`wildfly`) | None | **JAX-RS");
  }

  @Test
  void a_failure_keeps_its_row_whatever_its_message_contains() {
    ServersPage page = new ServersPage();
    page.put(
        Subject.ORDER_SERVICE,
        Servers.named("liberty"),
        row("A", Outcome.FAILS, "a | b<br>\n**c**"));

    assertThat(ServersPage.parse(page.text()).text()).isEqualTo(page.text()).contains("(fails)");
  }

  private static ServerResult row(String title, Outcome outcome, String text) {
    ServerResult row = new ServerResult(title);
    row.note(Check.SHOP_START, outcome, text);
    return row;
  }
}
