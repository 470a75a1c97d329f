package io.supervised.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.admin.operator.LibraryRules;
import io.supervised.engine.node.event.NodeHealth;
import io.supervised.engine.node.options.AdminOptions;
import io.supervised.engine.testing.TestPorts;
import io.supervised.engine.testing.WithoutLibrary;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

public class AdminEndpointTest {

  /** Opens an endpoint, and returns its URL. */
  public static class EndpointOpener implements Supplier<Optional<String>> {

    @Override
    public Optional<String> get() {
      Optional<AdminEndpoint> opened = AdminEndpoint.open(
          new AdminOptions(TestPorts.draw(), "127.0.0.1", Optional.empty(), false),
          Optional.empty(),
          AdminRoutes.of(
              new AdminContext(
                  "endpoint-test",
                  null,
                  null,
                  null,
                  Map::of,
                  new RecentEvents(Clock.systemUTC()),
                  () -> NodeHealth.ABSENT,
                  List.of(),
                  () -> new FormatReport(1, Map.of()),
                  Optional::empty,
                  Optional::empty),
              child -> false,
              new LibraryRules(List.of()),
              child -> Map.of()),
          EndpointOpener.class.getClassLoader());
      opened.ifPresent(AdminEndpoint::close);
      return opened.map(AdminEndpoint::url);
    }
  }

  @Test
  void a_node_runs_without_the_endpoint_if_the_jdk_http_server_is_hidden() throws Exception {
    ClassLoader server =
        new WithoutLibrary("com.sun.net.httpserver.", AdminEndpoint.class.getPackageName());
    Object hidden = server
        .loadClass(EndpointOpener.class.getName())
        .getDeclaredConstructor()
        .newInstance();
    assertThat(((Supplier<?>) hidden).get()).isEqualTo(Optional.empty());
    assertThat(new EndpointOpener().get()).isPresent();
  }
}
