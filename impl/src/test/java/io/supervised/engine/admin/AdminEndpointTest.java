package io.supervised.engine.admin;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.TestPorts;
import io.supervised.engine.WithoutLibrary;
import io.supervised.engine.event.NodeHealth;
import io.supervised.engine.options.AdminOptions;
import io.supervised.engine.problem.ProblemList;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

public class AdminEndpointTest {

  /** Opens an endpoint, and tells where it is. */
  public static class Opening implements Supplier<Optional<String>> {

    @Override
    public Optional<String> get() {
      Optional<AdminEndpoint> opened = AdminEndpoint.open(
          new AdminOptions(TestPorts.draw(), "127.0.0.1", Optional.empty(), false),
          Optional.empty(),
          AdminRoutes.of(new AdminContext(
              "endpoint-test",
              null,
              (children, busiest) -> Map.of(),
              Map::of,
              new RecentEvents(Clock.systemUTC()),
              () -> NodeHealth.ABSENT,
              List.of(),
              wait -> ProblemList.EMPTY,
              Set::of,
              List.of())),
          Opening.class.getClassLoader());
      opened.ifPresent(AdminEndpoint::close);
      return opened.map(AdminEndpoint::url);
    }
  }

  @Test
  void where_a_server_hides_the_http_server_of_the_jdk_a_node_goes_on_without_the_page()
      throws Exception {
    ClassLoader server =
        new WithoutLibrary("com.sun.net.httpserver.", AdminEndpoint.class.getPackageName());
    Object hidden =
        server.loadClass(Opening.class.getName()).getDeclaredConstructor().newInstance();
    assertThat(((Supplier<?>) hidden).get()).isEqualTo(Optional.empty());
    assertThat(new Opening().get()).isPresent();
  }
}
