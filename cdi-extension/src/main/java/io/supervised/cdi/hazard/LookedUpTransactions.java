package io.supervised.cdi.hazard;

import io.supervised.cdi.hazard.CallGraph.Site;
import io.supervised.cdi.hazard.ValueFlow.Value;
import io.supervised.engine.base.stub.MemberUse.Kind;
import jakarta.annotation.PostConstruct;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Finds the transactions that a handler begins with an object from JNDI. The node cannot replace that object as it does an
 * injected one, so it could not keep an attempt that it has ended from committing.
 */
record LookedUpTransactions(CallGraph graph, Collection<Class<?>> beans) {

  private static final Set<String> BEGINNING =
      Set.of("jakarta.transaction.UserTransaction", "jakarta.transaction.TransactionManager");

  private static final Set<String> LOOKING_UP = Set.of(
      "javax.naming.Context",
      "javax.naming.InitialContext",
      "jakarta.ejb.EJBContext",
      "jakarta.ejb.SessionContext");

  /** One message for each method that these methods of a handler lead to, and that begins such a transaction. */
  Stream<String> from(Class<?> handler, List<Executable> entries) {
    HandlerCode reached = new HandlerCode(graph, beans, handler);
    Set<Executable> code = reached.from(entries);
    List<Site> begins = code.stream()
        .flatMap(graph::sitesIn)
        .filter(site ->
            site.name().equals("begin") && BEGINNING.contains(site.owner().getName()))
        .toList();
    if (begins.isEmpty()) {
      return Stream.empty();
    }
    // A constructor or a callback may have put the object into a field.
    Stream<Executable> initializers = code.stream()
        .<Class<?>>map(Executable::getDeclaringClass)
        .distinct()
        .flatMap(graph::methodsOf)
        .filter(method ->
            method instanceof Constructor<?> || method.isAnnotationPresent(PostConstruct.class));
    Set<Executable> all =
        reached.from(Stream.concat(code.stream(), initializers).toList());
    ValueFlow flow = new ValueFlow(graph, all.stream().flatMap(graph::sitesIn).toList());
    return begins.stream()
        .flatMap(begin -> originOf(begin, flow).stream()
            .flatMap(origin -> graph.unlessAccepted(
                HazardLog.LOG.lookedUpTransaction(
                    handler.getName(),
                    CallGraph.describe(begin.in()),
                    begin.owner().getSimpleName(),
                    origin),
                Stream.concat(entries.stream(), Stream.of(begin.in())).toArray(Executable[]::new))))
        .distinct();
  }

  private static Optional<String> originOf(Site begin, ValueFlow flow) {
    return CallGraph.<Value>closure(ValueFlow.operand(begin, 0), value -> sourcesOf(value, flow))
        .stream()
        .flatMap(value -> Stream.concat(lookUpOf(value, flow), constantOf(value)))
        .findFirst();
  }

  /** Also follows the calls of libraries that pass the object on. */
  private static Stream<Value> sourcesOf(Value value, ValueFlow flow) {
    Stream<Value> passed = flow.producer(value).flatMap(call -> switch (call.name()) {
      case "cast" -> ValueFlow.operand(call, 1);
      case "get", "getUserTransaction" -> ValueFlow.operand(call, 0);
      default -> Stream.empty();
    });
    return Stream.concat(
        value.is(Kind.LAMBDA) ? flow.ingredients(value) : flow.sources(value), passed);
  }

  private static Stream<String> lookUpOf(Value value, ValueFlow flow) {
    return flow.producer(value)
        .filter(call -> call.name().matches("lookup|doLookup")
            && LOOKING_UP.contains(call.owner().getName()))
        .map(call -> "JNDI in " + CallGraph.describe(call.in()));
  }

  /** No container injects a constant, and reflection does not show the code that sets it. */
  private static Stream<String> constantOf(Value value) {
    return CallGraph.fieldOf(value.in(), value.step())
        .filter(field -> Modifier.isStatic(field.getModifiers())
            && Modifier.isFinal(field.getModifiers())
            && BEGINNING.contains(field.getType().getName()))
        .map(field -> "the constant " + field.getName())
        .stream();
  }
}
