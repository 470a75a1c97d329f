package io.supervised.cdi.hazard;

import io.supervised.cdi.hazard.CallGraph.Site;
import io.supervised.cdi.hazard.ValueFlow.Value;
import io.supervised.engine.base.stub.ExceptionHandler;
import io.supervised.engine.base.stub.ExceptionHandler.Call;
import io.supervised.engine.base.stub.ExceptionHandler.OfMethod;
import io.supervised.engine.base.stub.MemberUse.Kind;
import java.io.IOException;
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
 * Finds the steps in the exception handlers of one workflow that a cancellation would skip. A call counts as a step only
 * if all code that it can run has one, so the library must report the remaining cases at run time. Not thread-safe.
 */
final class StepsInHandlers {

  private static final String STEPS = "io/supervised/workflow/Steps";
  private static final String FAILURE = "io.supervised.workflow.WorkflowFailure";

  /** The methods of the JDK that run the function which they get. */
  private static final String APPLYING = "forEach.*|ifPresent.*|map|flatMap|orElseGet";

  private final CallGraph graph;
  private final Class<?> workflow;
  private final Executable run;
  private final List<Site> sites;
  private final ValueFlow flow;
  private final Map<Class<?>, Map<String, OfMethod>> handlers = new HashMap<>();
  private final Search operations = new Search("call|run|unit|sleep|await");
  private final Search effects = new Search("call|run|unit");

  StepsInHandlers(CallGraph graph, Class<?> workflow, Executable run) {
    this.graph = graph;
    this.workflow = workflow;
    this.run = run;
    this.sites = graph.reachableFrom(List.of(run));
    this.flow = new ValueFlow(graph, sites);
  }

  /** One message for each handler. */
  Stream<String> find() {
    Set<Executable> cancellable = cancellableMethods();
    return sites.stream().map(Site::in).distinct().flatMap(method -> {
      List<ExceptionHandler> all = handlersOf(method);
      return all.stream()
          .flatMap(handler -> cleanUpIn(method, handler)
              .or(() -> cancellable.contains(method) && getsFailures(handler, all)
                  ? undoIn(method, handler)
                  : Optional.empty())
              .stream())
          .flatMap(message -> graph.unlessAccepted(message, method));
    });
  }

  /** A {@code catch} around code without operations sees neither a wait nor a cancellation. */
  private Optional<String> cleanUpIn(Executable method, ExceptionHandler handler) {
    return operations
        .firstIn(method, handler.cleanUps())
        .filter(step -> handler.types().isEmpty()
            || step.target().endsWith(".close()V")
            || operations.firstIn(method, handler.guarded()).isPresent())
        .map(step -> HazardLog.LOG.stepInCleanUp(CallGraph.describe(method), step.line()));
  }

  private Optional<String> undoIn(Executable method, ExceptionHandler handler) {
    return effects
        .firstIn(method, handler.beforeThrow())
        .filter(step -> operations.firstIn(method, handler.guarded()).isPresent())
        .map(step -> HazardLog.LOG.undoInCatch(CallGraph.describe(method), step.line()));
  }

  /** Whether it is the first handler of its {@code try} that catches the failure of a step. */
  private static boolean getsFailures(ExceptionHandler handler, List<ExceptionHandler> all) {
    return all.stream()
        .filter(each -> each.guarded().equals(handler.guarded()))
        .filter(each -> each.types().contains(FAILURE) || each.catches(RuntimeException.class))
        .findFirst()
        .equals(Optional.of(handler));
  }

  /** All but the code that the workflow passes to the library: steps, compensations and clean-ups. */
  private Set<Executable> cancellableMethods() {
    Set<Value> passed = CallGraph.closure(
        sites.stream()
            .filter(site -> site.step().owner().equals(STEPS))
            .flatMap(site -> ValueFlow.operandsFrom(site, 1)),
        flow::sources);
    return CallGraph.closure(
        Stream.of(run),
        method -> graph
            .sitesIn(method)
            .filter(site -> site.step().kind() != Kind.LAMBDA || !passed.contains(new Value(site)))
            .filter(site -> !site.name().equals("<init>")
                || ValueFlow.operand(site, 0).noneMatch(passed::contains))
            .flatMap(graph::calleesOf));
  }

  private List<ExceptionHandler> handlersOf(Executable method) {
    OfMethod found = handlers
        .computeIfAbsent(method.getDeclaringClass(), type -> {
          try {
            return ExceptionHandler.allOf(type);
          } catch (IOException unreadable) {
            HazardLog.LOG.unchecked(type.getName(), unreadable.toString());
            return Map.of();
          }
        })
        .get(CallGraph.signature(method));
    return found == null ? List.of() : found.handlers();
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

  /** Finds the calls that lead to certain methods of {@code Steps}. */
  private final class Search {
    private final String names;
    private final Map<Site, Boolean> known = new HashMap<>();

    Search(String names) {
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
    private boolean leads(Site site) {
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
                  .filter(StepsInHandlers::isAbstract)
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
  }
}
