package io.supervised.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.supervised.NoSuchChildException;
import io.supervised.QueryPage;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.node.options.AdminOptions;
import io.supervised.engine.testing.TestNodes;
import io.supervised.engine.testing.TestPorts;
import io.supervised.spi.Operable;
import io.supervised.spi.WorkCatalog;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An operator uses an item that a library serves without an entity. */
@Tag("nodes")
class CatalogItemTest {

  private final Map<String, String> statuses =
      new ConcurrentHashMap<>(Map.of("task/mail/42", "failed"));
  private final TestNodes cluster = new TestNodes("catalog-item-test");
  private ClusterSupervisor node;

  private final class Tasks implements WorkCatalog {
    @Override
    public Optional<Operable> item(String child) {
      return child.startsWith("task/") ? Optional.of(new Task(child, statuses)) : Optional.empty();
    }

    @Override
    public String kind() {
      return "queues";
    }

    @Override
    public List<Group> groups() {
      return List.of();
    }

    @Override
    public QueryPage<Item> items(String group, String status, @Nullable String cursor, int limit) {
      throw new IllegalArgumentException(group);
    }

    @Override
    public void perform(String group, String action) {
      throw new IllegalArgumentException(group);
    }
  }

  private record Task(String name, Map<String, String> statuses) implements Operable {
    @Override
    public OperatorView operatorView() {
      String status = statuses.get(name);
      if (status == null) {
        throw new NoSuchChildException("no task " + name);
      }
      return new OperatorView(
          Map.of("status", status),
          List.of(),
          status.equals("failed") ? List.of("retry") : List.of());
    }

    @Override
    public void performOperatorAction(String action) {
      statuses.put(name, "waiting");
    }
  }

  @BeforeEach
  void start() {
    AdminOptions admin =
        new AdminOptions(TestPorts.draw(), "127.0.0.1", Optional.of(ShopCluster.TOKEN), false);
    node = cluster.create(cluster.configuration().with(admin).named("north"));
    node.catalogs().findWith(() -> List.of(new Tasks()), List::of);
    node.start();
  }

  @AfterEach
  void stop() {
    cluster.close();
  }

  @Test
  void the_commands_show_it_and_pass_the_actions_that_it_offers() {
    assertThat(ShopCluster.command(node, "inspect", "task/mail/42")).contains("failed", "retry");
    assertThat(ShopCluster.command(node, "act", "task/mail/42", "cancel")).contains("exit");
    assertThat(ShopCluster.command(node, "act", "task/mail/42", "retry")).doesNotContain("exit");

    assertThat(statuses).containsEntry("task/mail/42", "waiting");
    assertThat(ShopCluster.command(node, "inspect", "task/mail/43")).contains("no task", "exit");
  }

  @Test
  @Tag("processes")
  void its_dialog_has_the_view_and_the_actions_but_nothing_of_a_child(@TempDir Path profile) {
    assumeTrue(Chromium.executable().isPresent(), "needs chromium on the PATH, or -Dchromium=FILE");
    try (Chromium page = new Chromium(profile)) {
      page.open(node.adminUrl().orElseThrow(), ShopCluster.TOKEN);
      page.evaluate("import('./page-child.js').then(dialog => dialog.openChild('task/mail/42'))");

      assertThat(page.awaitText("#child[open]", "task/mail/42", "failed", "Retry"))
          .doesNotContain("no such child", "Node", "Restart", "Terminate", "State", "History");
      page.click("#view-actions button");
      page.awaitText("#view-facts", "waiting");
      assertThat(page.errors()).isEmpty();
    }
  }
}
