package io.supervised.cdi.hazard;

import io.supervised.cdi.hazard.CallGraph.Site;
import io.supervised.cdi.hazard.ValueFlow.Value;
import io.supervised.engine.base.stub.ExceptionHandler.Call;
import io.supervised.engine.base.stub.MemberUse.Kind;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the calls of one workflow that lead to certain methods of {@code Steps}. A call counts only if all code that it can
 * run has such a method. Not thread-safe.
 */
final class StepSearch {

  static final String STEPS = "io/supervised/workflow/Steps";

  static final String OPERATIONS = "call|run|unit|sleep|await";

  /** The methods of the JDK that run the function which they get. */
  private static final String APPLYING = "forEach.*|ifPresent.*|map|flatMap|orElseGet";

  private final CallGraph graph;
  private final ValueFlow flow;
  private final Class<?> workflow;
  private final String names;
  private final Map<Site, Boolean> known = new HashMap<>();

  /** The names are a pattern. */
  StepSearch(CallGraph graph, ValueFlow flow, Class<?> workflow, String names) {
    this.graph = graph;
    this.flow = flow;
    this.workflow = workflow;
    this.names = names;
  }

  Optional<Call> firstIn(Executable method, List<Call> calls) {
    return calls.stream()
        .filter(call -> graph
            .sitesIn(method)
            .anyMatch(site -> site.step().index() == call.index() && leads(site)))
        .findFirst();
  }

  /** For a lambda, whether its invocation does. */
  boolean leads(Site site) {
    Boolean before = known.putIfAbsent(site, false); // which ends a recursion
    if (before != null) {
      return before;
    }
    boolean found = follow(site);
    known.put(site, found);
    return found;
  }

  private boolean follow(Site site) {
    if (site.step().owner().equals(STEPS)) {
      return site.name().matches(names);
    } else if (site.owner().getClassLoader() == null && site.name().matches(APPLYING)) {
      return all(originsOf(ValueFlow.operandsFrom(site, 1)), this::leadsAsLambda);
    }
    Executable named = graph.find(site.owner(), site.step().member()).orElse(null);
    if (named == null) {
      return false;
    } else if (site.step().kind() == Kind.DIRECT_CALL || !CallGraph.isOverridable(named)) {
      return leadsIn(named);
    }
    List<Value> receivers =
        originsOf(Stream.concat(ValueFlow.operand(site, 0), flow.suppliers(site, 0)));
    if (!receivers.isEmpty()) {
      return all(receivers, receiver -> leadsOn(receiver, site.owner(), named));
    } else if (ValueFlow.operand(site, 0).anyMatch(Value::isThis)
        && site.in().getDeclaringClass().isAssignableFrom(workflow)) {
      return graph.target(site, workflow).filter(this::leadsIn).isPresent();
    }
    return all(graph.calleesOf(site).filter(each -> !isAbstract(each)).toList(), this::leadsIn);
  }

  private boolean leadsOn(Value receiver, Class<?> owner, Executable named) {
    if (receiver.is(Kind.NEW)) {
      return owner.isAssignableFrom(receiver.owner())
          && graph
              .find(receiver.owner(), CallGraph.signature(named))
              .filter(this::leadsIn)
              .isPresent();
    } else if (!isAbstract(named)) {
      return leadsIn(named);
    }
    // A container of functions has the same origins as its elements.
    return owner.isInterface()
        && graph
                .methodsOf(owner)
                .filter(StepSearch::isAbstract)
                .map(Executable::getName)
                .distinct()
                .count()
            == 1
        && leadsAsLambda(receiver);
  }

  private boolean leadsAsLambda(Value function) {
    return function.is(Kind.LAMBDA) && flow.producer(function).anyMatch(this::leads);
  }

  private boolean leadsIn(Executable method) {
    return graph
        .sitesIn(method)
        .filter(site -> site.usesMethod() && site.step().kind() != Kind.LAMBDA)
        .anyMatch(this::leads);
  }

  private static <T> boolean all(List<T> candidates, Predicate<T> test) {
    return !candidates.isEmpty() && candidates.stream().allMatch(test);
  }

  /** The lambdas and objects of the application that these values can be or contain; empty if any has an unknown origin. */
  private List<Value> originsOf(Stream<Value> values) {
    Set<Value> all = CallGraph.closure(values, this::partsOf);
    boolean known = all.stream()
        .allMatch(each -> each.is(Kind.LAMBDA)
            || each.is(Kind.NEW)
            || (each.step().member().isEmpty() && !each.is(Kind.PARAMETER))
            || partsOf(each).findAny().isPresent());
    return all.stream().filter(each -> known && isCode(each)).toList();
  }

  private Stream<Value> partsOf(Value value) {
    return isCode(value)
        ? Stream.empty()
        : Stream.concat(flow.sources(value), flow.ingredients(value));
  }

  private static boolean isCode(Value value) {
    return value.is(Kind.LAMBDA) || (value.is(Kind.NEW) && value.owner().getClassLoader() != null);
  }

  private static boolean isAbstract(Executable method) {
    return Modifier.isAbstract(method.getModifiers());
  }
}
