package io.supervised.cdi.telemetry;

import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.base.failure.MessageParser;
import io.supervised.engine.base.problem.ProblemList;
import io.supervised.spi.Failures;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.spi.CreationalContext;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.Bean;
import jakarta.enterprise.inject.spi.InjectionPoint;
import java.lang.annotation.Annotation;
import java.lang.reflect.Type;
import java.util.Set;
import java.util.function.Supplier;
import org.eclipse.microprofile.health.HealthCheck;
import org.eclipse.microprofile.health.HealthCheckResponse;
import org.eclipse.microprofile.health.HealthCheckResponseBuilder;
import org.eclipse.microprofile.health.Liveness;
import org.eclipse.microprofile.health.Readiness;
import org.eclipse.microprofile.health.Startup;
import org.jspecify.annotations.Nullable;

/** The probes of a node. Loaded only if the runtime has MicroProfile Health. */
public final class HealthProbes {

  private static final String NAME = "supervised";

  private HealthProbes() {}

  /**
   * Adds the node's health checks to the runtime.
   *
   * @param application a class of the application, in whose archive the checks are placed
   */
  public static void publish(
      AfterBeanDiscovery event, Class<?> application, Supplier<ClusterSupervisor> node) {
    event.addBean(new Probe(application, Startup.Literal.INSTANCE, () -> startup(node.get())));
    event.addBean(new Probe(application, Readiness.Literal.INSTANCE, () -> readiness(node.get())));
    event.addBean(new Probe(application, Liveness.Literal.INSTANCE, () -> liveness(node.get())));
  }

  public static HealthCheckResponse startup(ClusterSupervisor node) {
    return named("startup").status(node.health().started()).build();
  }

  public static HealthCheckResponse liveness(ClusterSupervisor node) {
    return named("liveness").status(node.health().live()).build();
  }

  /**
   * No problem except an incomplete restore changes the status: all nodes would leave the load balancer at once.
   * Messages are omitted, since probes are public; a failed start is reported by the id of its message.
   */
  public static HealthCheckResponse readiness(ClusterSupervisor node) {
    ProblemList problems = node.problems();
    HealthCheckResponseBuilder response = named("readiness")
        .status(node.health().ready())
        .withData("problems", problems.all().size());
    problems.affectedByKind().forEach((kind, count) -> response.withData(kind, count));
    node.startFailure().ifPresent(cause -> response.withData("start-failure", idOf(cause)));
    return response.build();
  }

  /** The checks share their name, on which monitors rely, so their data tell them apart. */
  private static HealthCheckResponseBuilder named(String probe) {
    return HealthCheckResponse.named(NAME).withData("probe", probe);
  }

  private static String idOf(Throwable failure) {
    return Failures.withCauses(failure)
        .flatMap(cause -> MessageParser.idOf(cause).stream())
        .findFirst()
        .orElse(failure.getClass().getName());
  }

  /**
   * The bean of one check. WildFly looks for checks only in archives of the application, and a bean from the container's own builder
   * belongs to the archive of this extension, whatever class it names.
   */
  private record Probe(Class<?> application, Annotation kind, HealthCheck check)
      implements Bean<HealthCheck> {

    @Override
    public Class<?> getBeanClass() {
      return application;
    }

    @Override
    public HealthCheck create(CreationalContext<HealthCheck> context) {
      return check;
    }

    @Override
    public void destroy(HealthCheck instance, CreationalContext<HealthCheck> context) {
      context.release();
    }

    @Override
    public Set<Type> getTypes() {
      return Set.of(HealthCheck.class, Object.class);
    }

    @Override
    public Set<Annotation> getQualifiers() {
      return Set.of(kind, Any.Literal.INSTANCE);
    }

    @Override
    public Class<? extends Annotation> getScope() {
      return Dependent.class;
    }

    @Override
    public @Nullable String getName() {
      return null;
    }

    @Override
    public Set<Class<? extends Annotation>> getStereotypes() {
      return Set.of();
    }

    @Override
    public Set<InjectionPoint> getInjectionPoints() {
      return Set.of();
    }

    @Override
    public boolean isAlternative() {
      return false;
    }
  }
}
