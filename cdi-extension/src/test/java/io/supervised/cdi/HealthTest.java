package io.supervised.cdi;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Supervised;
import io.supervised.cdi.telemetry.HealthProbes;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.testing.TestPorts;
import java.lang.annotation.Annotation;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponse.Status;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Liveness;
import org.eclipse.microprofile.health.Readiness;
import org.eclipse.microprofile.health.Startup;
import org.eclipse.microprofile.health.spi.HealthCheckResponseProvider;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What a runtime with MicroProfile Health finds to ask. */
public class HealthTest {

  @Supervised
  static class Clerk {}

  @BeforeAll
  static void make_responses_as_a_runtime_does() {
    HealthCheckResponse.setResponseProvider(new Responses());
  }

  @AfterAll
  static void leave_that_to_others() {
    HealthCheckResponse.setResponseProvider(null);
  }

  @Test
  void the_node_is_asked_for_all_three_probes() {
    int port = TestPorts.draw();
    try (Application application = Application.start(port, Map.of(), Clerk.class)) {
      assertThat(ask(application, Startup.Literal.INSTANCE)).isEqualTo(Status.UP);
      assertThat(ask(application, Readiness.Literal.INSTANCE)).isEqualTo(Status.UP);
      assertThat(ask(application, Liveness.Literal.INSTANCE)).isEqualTo(Status.UP);
      application.supervisor().close();
      assertThat(ask(application, Startup.Literal.INSTANCE)).isEqualTo(Status.DOWN);
      assertThat(ask(application, Readiness.Literal.INSTANCE)).isEqualTo(Status.DOWN);
      assertThat(ask(application, Liveness.Literal.INSTANCE)).isEqualTo(Status.UP);
    }
  }

  @Test
  void problems_are_data_of_a_readiness_check_that_stays_up() {
    int port = TestPorts.draw();
    try (Application application = Application.start(port, oneOfTwoHosts(port), Clerk.class)) {
      HealthCheckResponse answer = application
          .container()
          .select(HealthCheck.class, Readiness.Literal.INSTANCE)
          .get()
          .call();
      assertThat(answer.getStatus()).isEqualTo(Status.UP);
      assertThat(answer.getData().orElseThrow()).containsEntry("node-missing", 1L);
    }
  }

  /** Settings of a node that starts although another listed host is missing. */
  public static Map<String, String> oneOfTwoHosts(int port) {
    return Map.of(
        "supervised.transport.hosts",
        "127.0.0.1:" + port + ",127.0.0.1:" + (port + 1),
        "supervised.transport.bind-address",
        "127.0.0.1",
        "supervised.quorum.size",
        "2",
        "supervised.takeover",
        "fast");
  }

  static HealthCheckResponse readinessOf(ClusterSupervisor node) {
    make_responses_as_a_runtime_does();
    try {
      return HealthProbes.readiness(node);
    } finally {
      leave_that_to_others();
    }
  }

  private static Status ask(Application application, Annotation kind) {
    HealthCheckResponse answer =
        application.container().select(HealthCheck.class, kind).get().call();
    assertThat(answer.getName()).isEqualTo("supervised");
    assertThat(answer.getData().orElseThrow())
        .containsEntry("probe", kind.annotationType().getSimpleName().toLowerCase(Locale.ROOT));
    return answer.getStatus();
  }

  private static final class Responses implements HealthCheckResponseProvider {
    @Override
    public HealthCheckResponseBuilder createResponseBuilder() {
      return new Builder();
    }
  }

  private static final class Builder extends HealthCheckResponseBuilder {
    private final Map<String, Object> data = new HashMap<>();
    private String name = "";
    private boolean up;

    @Override
    public HealthCheckResponseBuilder name(String given) {
      name = given;
      return this;
    }

    @Override
    public HealthCheckResponseBuilder withData(String key, String value) {
      data.put(key, value);
      return this;
    }

    @Override
    public HealthCheckResponseBuilder withData(String key, long value) {
      data.put(key, value);
      return this;
    }

    @Override
    public HealthCheckResponseBuilder withData(String key, boolean value) {
      data.put(key, value);
      return this;
    }

    @Override
    public HealthCheckResponseBuilder up() {
      return status(true);
    }

    @Override
    public HealthCheckResponseBuilder down() {
      return status(false);
    }

    @Override
    public HealthCheckResponseBuilder status(boolean good) {
      up = good;
      return this;
    }

    @Override
    public HealthCheckResponse build() {
      return new HealthCheckResponse(name, up ? Status.UP : Status.DOWN, Optional.of(data));
    }
  }
}
