package io.supervised.cdi.hazard;

import io.supervised.cdi.hazard.CallGraph.Site;
import io.supervised.cdi.hazard.ValueFlow.Value;
import io.supervised.engine.base.stub.ExceptionHandler;
import io.supervised.engine.base.stub.ExceptionHandler.Call;
import io.supervised.engine.base.stub.ExceptionHandler.OfMethod;
import io.supervised.engine.base.stub.MemberUse.Kind;
import io.supervised.engine.base.stub.MethodCode;
import java.io.IOException;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Finds the steps in the exception handlers of one workflow that a cancellation would skip, and the handlers that take a wait
 * for a failure. It reports only what is certain, and leaves the remaining steps to the
 * library. Not thread-safe.
 */
final class StepsInHandlers {

  private static final String FAILURE = "io.supervised.workflow.WorkflowFailure";

  /** The classes and methods whose calls do no harm in each replay. */
  private static final String HARMLESS =
      "(?s).*(Log|Logger|Logging|Span|PrintStream|ThreadLocal|/Steps)\\..*|.*\\.(close|unlock)\\(\\)V";

  private final CallGraph graph;
  private final Class<?> workflow;
  private final Executable run;
  private final List<Site> sites;
  private final ValueFlow flow;
  private final Map<Class<?>, Map<String, OfMethod>> handlers = new HashMap<>();
  private final StepSearch operations;
  private final StepSearch effects;

  StepsInHandlers(CallGraph graph, Class<?> workflow, Executable run) {
    this.graph = graph;
    this.workflow = workflow;
    this.run = run;
    this.sites = graph.reachableFrom(List.of(run));
    this.flow = new ValueFlow(graph, sites);
    this.operations = new StepSearch(graph, flow, workflow, StepSearch.OPERATIONS);
    this.effects = new StepSearch(graph, flow, workflow, "call|run|unit");
  }

  /** One message for each handler, and for each of the {@link ShuffledLoops}, which needs the same search. */
  Stream<String> find() {
    return Stream.concat(
        inHandlers(), new ShuffledLoops(graph, workflow, flow, operations).in(sites));
  }

  private Stream<String> inHandlers() {
    Set<Executable> cancellable = cancellableMethods();
    return sites.stream().map(Site::in).distinct().flatMap(method -> {
      List<ExceptionHandler> all = handlersOf(method);
      return all.stream()
          .flatMap(handler -> cleanUpIn(method, handler)
              .or(() -> isFirst(handler, all, each -> each.catches(Error.class))
                  ? waitCaughtIn(method, handler)
                  : Optional.empty())
              .or(() -> cancellable.contains(method)
                      && isFirst(handler, all, StepsInHandlers::catchesFailures)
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

  /** A handler of errors runs whenever an operation of its {@code try} block waits, which is harmless unless it has an effect. */
  private Optional<String> waitCaughtIn(Executable method, ExceptionHandler handler) {
    Optional<Call> wait = operations.firstIn(method, handler.guarded());
    if (wait.isEmpty()) {
      return Optional.empty();
    } else if (handler.endless() && loopsQuietly(method, handler)) {
      return Optional.of(WorkflowLog.LOG.caughtWait(
          CallGraph.describe(method),
          WorkflowLog.LOG.repeatsForEver(),
          wait.get().line()));
    }
    for (Call call : handler.first()) {
      Site site = graph
          .sitesIn(method)
          .filter(each -> each.step().index() == call.index())
          .findFirst()
          .orElseThrow();
      if (hasEffect(site, call.discarded(), new HashSet<>())) {
        return Optional.of(WorkflowLog.LOG.caughtWait(
            CallGraph.describe(method),
            WorkflowLog.LOG.callsOutsideStep(site.name()),
            call.line()));
      } else if (operations.leads(site)
          || (!isQuiet(site) && site.use().operands().contains(Set.of()))) {
        break; // it throws, or gets the error and may throw that
      }
    }
    return Optional.empty();
  }

  /** Whether no call in a loop of the method, apart from those that the handler guards, may end that loop. */
  private boolean loopsQuietly(Executable method, ExceptionHandler handler) {
    return MethodCode.of(method.getDeclaringClass(), CallGraph.signature(method))
        .filter(code -> graph
            .sitesIn(method)
            .filter(site -> site.usesMethod()
                && code.endOfLoop(site.step().index()) > site.step().index())
            .filter(site -> site.step().kind() != Kind.LAMBDA)
            .filter(site -> handler.guarded().stream()
                .noneMatch(call -> call.index() == site.step().index()))
            .allMatch(site -> isQuiet(site) && !operations.leads(site)))
        .isPresent();
  }

  private static boolean isQuiet(Site site) {
    return isHarmless(site) || site.owner().getClassLoader() == null;
  }

  private static boolean isHarmless(Site site) {
    return (site.step().owner() + "." + site.step().member()).matches(HARMLESS);
  }

  /** Whether it always leads to a call without a result on an object that outlasts the replay, such as an injected bean. */
  private boolean hasEffect(Site site, boolean discarded, Set<Executable> seen) {
    if (!site.usesMethod()
        || site.step().kind() == Kind.LAMBDA
        || isHarmless(site)
        || operations.leads(site)) {
      return false;
    } else if (site.step().kind() == Kind.CALL
        && ValueFlow.operand(site, 0).noneMatch(Value::isThis)) {
      return discarded && ValueFlow.operand(site, 0).anyMatch(this::outlastsReplay);
    }
    return graph
        .target(site, site.owner().isAssignableFrom(workflow) ? workflow : site.owner())
        .filter(seen::add)
        .filter(helper -> MethodCode.of(helper.getDeclaringClass(), CallGraph.signature(helper))
            .filter(code -> !code.branches())
            .isPresent())
        .stream()
        .flatMap(graph::sitesIn)
        .anyMatch(inner -> hasEffect(inner, inner.step().member().endsWith(")V"), seen));
  }

  private boolean outlastsReplay(Value value) {
    return (value.is(Kind.READ) || value.is(Kind.OTHER))
        && CallGraph.fieldOf(value.in(), value.step())
            .filter(field -> Modifier.isStatic(field.getModifiers())
                || field.getDeclaringClass().isAssignableFrom(workflow))
            .isPresent();
  }

  private static boolean catchesFailures(ExceptionHandler handler) {
    return handler.types().contains(FAILURE) || handler.catches(RuntimeException.class);
  }

  /** Whether it is the first handler of its {@code try} that catches something. */
  private static boolean isFirst(
      ExceptionHandler handler, List<ExceptionHandler> all, Predicate<ExceptionHandler> catches) {
    return all.stream()
        .filter(each -> each.guarded().equals(handler.guarded()))
        .filter(catches)
        .findFirst()
        .equals(Optional.of(handler));
  }

  /** All but the code that the workflow passes to the library: steps, compensations and clean-ups. */
  private Set<Executable> cancellableMethods() {
    Set<Value> passed = CallGraph.closure(
        sites.stream()
            .filter(site -> site.step().owner().equals(StepSearch.STEPS))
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
}
