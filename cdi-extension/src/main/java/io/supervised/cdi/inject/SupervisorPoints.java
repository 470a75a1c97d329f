package io.supervised.cdi.inject;

import io.supervised.Supervisor;
import io.supervised.SupervisorName;
import io.supervised.cdi.log.ExtensionLog;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.enterprise.util.AnnotationLiteral;
import java.lang.annotation.Annotation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** The injection points that ask for a supervisor by its name. */
public final class SupervisorPoints {

  private record Asked(String member, String name) {}

  private final List<Asked> points = new ArrayList<>();

  /** Records the point if it names a supervisor. */
  public void see(InjectionPoint point) {
    for (Annotation qualifier : point.getQualifiers()) {
      if (qualifier instanceof SupervisorName name) {
        points.add(new Asked(String.valueOf(point.getMember()), name.value()));
      }
    }
  }

  /** Returns one sentence for each point whose supervisor is not configured. */
  public List<String> problems(Set<String> configured) {
    return points.stream()
        .filter(point -> !configured.contains(point.name()))
        .map(point -> ExtensionLog.LOG.notInjectable(
            point.member(),
            "there is no supervisor '" + point.name()
                + "': add it to supervised.supervisors, or use one of " + configured))
        .toList();
  }

  /** Adds a bean for each named supervisor. */
  public static void publish(
      AfterBeanDiscovery event, Set<String> configured, Function<String, Supervisor> supervisor) {
    for (String name : configured) {
      event
          .addBean()
          .types(Supervisor.class, Object.class)
          .qualifiers(new Named(name))
          .scope(ApplicationScoped.class)
          .produceWith(instance -> supervisor.apply(name));
    }
  }

  private static final class Named extends AnnotationLiteral<SupervisorName>
      implements SupervisorName {

    private static final long serialVersionUID = 1L;

    private final String name;

    Named(String name) {
      this.name = name;
    }

    @Override
    public String value() {
      return name;
    }
  }
}
