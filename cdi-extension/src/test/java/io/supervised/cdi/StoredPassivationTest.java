package io.supervised.cdi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.ChildSpec;
import io.supervised.Keep;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import io.supervised.WrongTypeException;
import io.supervised.engine.testing.TestPorts;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Journals with six passivated carts of one item each: as commit d8b219a wrote them, and with the identity of commit bfb0fed. */
class StoredPassivationTest {
  private static final int PORT = TestPorts.draw();

  @TempDir
  Path store;

  @ParameterizedTest
  @ValueSource(strings = {"without-identity", "with-identity"})
  void passivated_children_keep_their_state_whatever_reaches_them_first(String format)
      throws IOException {
    try (InputStream journal =
        getClass().getResourceAsStream("/passivated/" + format + ".journal")) {
      Files.copy(journal, store.resolve("one-1-1.journal"));
    }
    Map<String, String> settings =
        Map.of("supervised.node.name", "one", "supervised.store.path", store.toString());
    try (Application application = Application.start(PORT, settings, Cart.class, Customer.class)) {
      Supervisor supervisor = application.supervisor();
      assertThat(supervisor.countPassivatedChildren()).isEqualTo(6);

      supervisor.startChild(
          ChildSpec.of(Cart.class).named("started").argument("EUR").build());
      supervisor.restartChild("restarted");
      assertThat(supervisor.terminateChild("terminated")).isTrue();
      assertThatThrownBy(supervisor.child(Customer.class, "mistaken").proxy()::address)
          .isInstanceOf(WrongTypeException.class);

      for (String name : List.of("called", "started", "placed", "mistaken", "restarted")) {
        assertThat(supervisor.child(Cart.class, name).proxy().items())
            .as(name)
            .containsExactly("tea");
      }
      assertThat(supervisor.child(Cart.class, "terminated").proxy().items()).isEmpty();
    }
  }

  @Supervised(onDemand = true, passivateAfter = "PT1H")
  static class Cart {
    @Keep
    private List<String> items = new ArrayList<>();

    List<String> items() {
      return items;
    }
  }

  @Supervised(onDemand = true, passivateAfter = "PT1H")
  static class Customer {
    @Keep
    private String address = "";

    String address() {
      return address;
    }
  }
}
