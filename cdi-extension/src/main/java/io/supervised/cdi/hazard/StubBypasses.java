package io.supervised.cdi.hazard;

import io.supervised.cdi.hazard.CallGraph.Site;
import io.supervised.engine.base.stub.MemberUse.Kind;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/** Finds the fields and private methods that code uses on a stub, which cannot pass them to its child. */
record StubBypasses(CallGraph graph, ReceiverTracer receivers, Collection<Class<?>> supervised) {

  Stream<String> in(List<Site> sites) {
    return sites.stream()
        .filter(site -> mayUseChild(site) && (site.usesField() || callsPrivateMethod(site)))
        .filter(site -> !isComparison(site) && receivers.mayBeStub(site))
        .flatMap(site -> graph.unlessAccepted(
            HazardLog.LOG.bypassed(
                CallGraph.describe(site.in()), site.owner().getSimpleName() + "." + site.name()),
            site.in()));
  }

  /** A superclass may also serve plain objects, so it counts only where a method gets its receiver from the API. */
  private boolean mayUseChild(Site site) {
    Class<?> owner = site.owner();
    return supervised.contains(owner)
        || (owner != Object.class
            && supervised.stream().anyMatch(owner::isAssignableFrom)
            && graph
                .methodsOf(site.in().getDeclaringClass())
                .flatMap(graph::sitesIn)
                .anyMatch(StubBypasses::obtainsStub));
  }

  static boolean obtainsStub(Site site) {
    return site.step().owner().matches("io/supervised/(Entities|Child|Supervisor)");
  }

  private boolean callsPrivateMethod(Site site) {
    return graph
        .target(site)
        .filter(callee -> callee instanceof Method
            && (callee.getModifiers() & (Modifier.PRIVATE | Modifier.STATIC)) == Modifier.PRIVATE)
        .isPresent();
  }

  /** Tools generate such methods, and a stub never calls them. */
  private static boolean isComparison(Site site) {
    return site.step().kind() == Kind.READ
        && CallGraph.signature(site.in()).equals("equals(Ljava/lang/Object;)Z");
  }
}
