package io.supervised.cdi.hazard;

import io.supervised.cdi.hazard.CallGraph.Site;
import io.supervised.cdi.hazard.ValueFlow.Value;
import io.supervised.engine.base.stub.MemberUse.Kind;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the transactions that a handler begins with an object from JNDI. The node cannot replace that object as it does an
 * injected one, so it could not keep an attempt that it has ended from committing.
 */
final class LookedUpTransactions {

  private static final Set<String> BEGINNING =
      Set.of("jakarta.transaction.UserTransaction", "jakarta.transaction.TransactionManager");

  private static final Set<String> LOOKING_UP = Set.of(
      "javax.naming.Context",
      "javax.naming.InitialContext",
      "jakarta.ejb.EJBContext",
      "jakarta.ejb.SessionContext");

  private final CallGraph graph;

  LookedUpTransactions(CallGraph graph) {
    this.graph = graph;
  }

  /** One message for each method that these methods of a handler can reach, and that begins such a transaction. */
  Stream<String> from(Class<?> handler, List<Executable> entries) {
    Set<Site> sites = CallGraph.closure(
        entries.stream().flatMap(graph::sitesIn),
        site -> knownCallees(site, handler).flatMap(graph::sitesIn));
    List<Site> begins = sites.stream()
        .filter(site ->
            site.name().equals("begin") && BEGINNING.contains(site.owner().getName()))
        .toList();
    if (begins.isEmpty()) {
      return Stream.empty();
    }
    // A constructor or a callback may have put the object into a field.
    ValueFlow flow = new ValueFlow(
        graph,
        graph.reachableFrom(sites.stream()
            .<Class<?>>map(site -> site.in().getDeclaringClass())
            .distinct()
            .flatMap(graph::methodsOf)
            .toList()));
    return begins.stream()
        .filter(
            begin -> CallGraph.<Value>closure(ValueFlow.operand(begin, 0), flow::sources).stream()
                .flatMap(flow::producer)
                .anyMatch(LookedUpTransactions::isLookUp))
        .flatMap(begin -> graph.unlessAccepted(
            HazardLog.LOG.lookedUpTransaction(
                handler.getName(), CallGraph.describe(begin.in()), begin.owner().getSimpleName()),
            Stream.concat(entries.stream(), Stream.of(begin.in())).toArray(Executable[]::new)))
        .distinct();
  }

  /** Of several implementations, only the handler's own is known to run. A refusal must not rest on the others. */
  private Stream<Executable> knownCallees(Site site, Class<?> handler) {
    List<Executable> callees = graph
        .calleesOf(site)
        .filter(callee -> !Modifier.isAbstract(callee.getModifiers()))
        .distinct()
        .toList();
    if (site.step().kind() != Kind.CALL || callees.size() < 2) {
      return callees.stream();
    }
    boolean own = site.owner().isAssignableFrom(handler)
        && site.in().getDeclaringClass().isAssignableFrom(handler);
    return (own ? graph.target(site, handler) : graph.target(site)).stream();
  }

  private static boolean isLookUp(Site site) {
    return site.name().matches("lookup|doLookup")
        && LOOKING_UP.contains(site.owner().getName());
  }
}
