package io.supervised.cdi.hazard;

import io.supervised.Child;
import io.supervised.Entities;
import io.supervised.cdi.hazard.CallGraph.Site;
import io.supervised.cdi.hazard.ValueFlow.Value;
import io.supervised.engine.base.failure.ProductClasses;
import io.supervised.engine.base.stub.MemberUse.Kind;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.ObservesAsync;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.Timer;
import java.util.concurrent.CompletionService;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.ForkJoinTask;
import java.util.regex.Pattern;
import java.util.stream.BaseStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Finds the calls with which one method passes work to other threads, if that work can reach a child. */
final class ThreadStarts {

  /** Patterns of method names, by the type that has them. A callback runs on the thread that completes its stage. */
  private static final Map<Class<?>, String> STARTING = Map.of(
      Collection.class, "parallelStream",
      BaseStream.class, "parallel",
      CompletionStage.class,
          ".*Async|then.*|runAfter.*|.*Either|handle|whenComplete|exceptionally.*",
      Executor.class, "execute|submit|invoke.*|schedule.*|.*Async",
      CompletionService.class, "submit",
      Thread.class, "start.*",
      ForkJoinTask.class, "fork|invokeAll",
      Timer.class, "schedule.*",
      Event.class, "fireAsync");

  /** The same by name, because some of these types are previews. */
  private static final Pattern STARTING_BY_NAME = Pattern.compile(
      "java/.*/(Thread\\$Builder.*\\.start|StructuredTaskScope.*\\.fork|Gatherers\\.mapConcurrent)");

  private final CallGraph graph;
  private final Collection<Class<?>> beans;
  private final List<Site> sites;
  private final ValueFlow flow;
  private final ReceiverTracer receivers;

  /** Examines all that a method can call, for calls to the given children. */
  ThreadStarts(
      CallGraph graph,
      Executable method,
      Collection<Class<?>> beans,
      Collection<Class<?>> children) {
    this.graph = graph;
    this.beans = beans;
    this.sites = graph.reachableFrom(List.of(method));
    // A constructor may have put a task into a field.
    Stream<Site> initializers = sites.stream()
        .<Class<?>>map(site -> site.in().getDeclaringClass())
        .distinct()
        .flatMap(graph::methodsOf)
        .filter(Constructor.class::isInstance)
        .flatMap(graph::sitesIn);
    this.flow = new ValueFlow(graph, Stream.concat(sites.stream(), initializers).toList());
    this.receivers = new ReceiverTracer(graph, flow, children);
  }

  /** Those in the given methods, which include all that {@linkplain #startsTask start a task}. */
  List<Site> inUnit(Set<Executable> starting) {
    return sites.stream()
        .filter(site -> starting.contains(site.in()))
        .filter(this::startsCallingTask)
        .toList();
  }

  /** Those outside the lambdas that may be steps. */
  List<Site> inWorkflow(Executable run) {
    return CallGraph.<Site>closure(
            graph.sitesIn(run),
            site ->
                mayBeStep(site) ? Stream.empty() : graph.calleesOf(site).flatMap(graph::sitesIn))
        .stream()
        .filter(site -> !mayBeStep(site) && startsCallingTask(site))
        .toList();
  }

  private boolean mayBeStep(Site site) {
    return site.name().equals("<init>")
        || (site.step().kind() == Kind.LAMBDA
            && flow.takersOf(site)
                .noneMatch(
                    taker -> taker.name().matches("onFailure|forEach") || usesStream(taker)));
  }

  /** Whether the operations on a stream can reach a child. */
  boolean callsChildIn(Value stream) {
    return reachesChild(sites.stream()
        .filter(ThreadStarts::usesStream)
        .map(last -> CallGraph.<Value>closure(
            Stream.of(new Value(last)),
            each -> Stream.concat(
                flow.sources(each),
                flow.producer(each)
                    .filter(ThreadStarts::usesStream)
                    .flatMap(call -> ValueFlow.operand(call, 0)))))
        .filter(pipeline -> pipeline.contains(stream)
            && pipeline.stream().noneMatch(each -> each.step().member().startsWith("sequential(")))
        .flatMap(Set::stream)
        .flatMap(flow::producer)
        .filter(ThreadStarts::usesStream)
        .flatMap(call -> ValueFlow.operandsFrom(call, 1)));
  }

  private static boolean usesStream(Site site) {
    return BaseStream.class.isAssignableFrom(site.owner());
  }

  /**
   * Whether a site passes any work to another thread. Unlike what that work reaches, this is the same for all callers. A
   * library of this product does so only for what must not join the caller's work.
   */
  static boolean startsTask(CallGraph graph, Site site) {
    return site.usesMethod()
        && (site.owner() == StreamSupport.class
            || isStarting(site)
            || callsAsynchronousMethod(graph, site))
        && !ProductClasses.contains(site.in().getDeclaringClass().getName());
  }

  private boolean startsCallingTask(Site site) {
    Class<?> owner = site.owner();
    if (!startsTask(graph, site)) {
      return false;
    } else if (callsAsynchronousMethod(graph, site)) {
      return withCallees(site).anyMatch(this::callsChild)
          || reachesChild(ValueFlow.operandsFrom(site, 1));
    } else if (owner == StreamSupport.class) {
      return !ValueFlow.operand(site, Math.max(0, site.operands() - 1))
              .allMatch(parallel -> parallel.is(Kind.ZERO))
          && callsChildIn(new Value(site));
    } else if (site.name().startsWith("parallel")) {
      return callsChildIn(new Value(site));
    } else if (owner == Event.class) {
      return graph.reachableFrom(observersOf(site)).stream().anyMatch(this::callsChild);
    }
    int first = site.step().kind() == Kind.DIRECT_CALL
            || Thread.class.isAssignableFrom(owner)
            || ForkJoinTask.class.isAssignableFrom(owner)
        ? 0
        : 1;
    return reachesChild(
        Stream.concat(ValueFlow.operandsFrom(site, first), flow.suppliers(site, first)));
  }

  private static boolean isStarting(Site site) {
    return STARTING.entrySet().stream()
            .anyMatch(each -> each.getKey().isAssignableFrom(site.owner())
                && site.name().matches(each.getValue()))
        || STARTING_BY_NAME.matcher(site.step().owner() + "." + site.name()).matches();
  }

  private static boolean callsAsynchronousMethod(CallGraph graph, Site site) {
    Class<?> owner = site.owner();
    return (!owner.isAssignableFrom(site.in().getDeclaringClass())
            && isAsynchronous(owner)
            && site.step().kind() == Kind.CALL)
        || graph.target(site).filter(ThreadStarts::isAsynchronous).isPresent();
  }

  /** The asynchronous observers that fit the declared type of an event, or all if that type is unknown. */
  private List<Executable> observersOf(Site firing) {
    Class<?> event = eventOf(firing);
    return beans.stream()
        .flatMap(graph::methodsOf)
        .filter(method -> Stream.of(method.getParameters())
            .anyMatch(each -> each.isAnnotationPresent(ObservesAsync.class)
                && (each.getType().isAssignableFrom(event)
                    || event.isAssignableFrom(each.getType()))))
        .toList();
  }

  /** The type that the field of a fired event declares; {@code Object} if that is unknown. */
  static Class<?> eventOf(Site firing) {
    return ValueFlow.operand(firing, 0)
        .flatMap(source -> CallGraph.fieldOf(source.in(), source.step()).stream())
        .<Class<?>>map(field -> field.getGenericType() instanceof ParameterizedType type
                && type.getActualTypeArguments()[0] instanceof Class<?> plain
            ? plain
            : Object.class)
        .findAny()
        .orElse(Object.class);
  }

  /** Whether a function among these values, or within them, can call a child. */
  private boolean reachesChild(Stream<Value> tasks) {
    return CallGraph.closure(tasks, this::partsOf).stream()
        .flatMap(this::codeOf)
        .anyMatch(this::callsChild);
  }

  /** Includes the functions that a task invokes. */
  private Stream<Value> partsOf(Value task) {
    Stream<Value> invoked =
        codeOf(task).filter(CallGraph::invokesFunction).flatMap(call -> ValueFlow.operand(call, 0));
    return Stream.of(flow.sources(task), flow.ingredients(task), invoked).flatMap(part -> part);
  }

  private Stream<Site> codeOf(Value task) {
    if (task.is(Kind.LAMBDA)) {
      return flow.producer(task).flatMap(this::withCallees);
    }
    Class<?> type = task.is(Kind.READ)
        ? CallGraph.fieldOf(task.in(), task.step())
            .<Class<?>>map(Field::getType)
            .orElse(Object.class)
        : task.is(Kind.NEW) ? task.owner() : Object.class;
    return graph
        .reachableFrom(graph
            .methodsOf(type)
            .filter(method -> method.getName().matches("run|call|get|apply|accept|test|compute"))
            .toList())
        .stream();
  }

  private Stream<Site> withCallees(Site site) {
    return Stream.concat(
        Stream.of(site), graph.reachableFrom(graph.calleesOf(site).toList()).stream());
  }

  private boolean callsChild(Site site) {
    Class<?> owner = site.owner();
    return owner == Entities.class
        || (owner == Child.class && site.name().equals("send"))
        || (graph.target(site).filter(CallGraph::isOverridable).isPresent()
            && receivers.supervised().stream().anyMatch(owner::isAssignableFrom)
            && !receivers.isInstance(site));
  }

  /** Enterprise Beans, Concurrency and Fault Tolerance each have an annotation of this name. */
  static boolean isAsynchronous(AnnotatedElement element) {
    return Stream.of(element.getAnnotations())
        .anyMatch(each -> each.annotationType().getSimpleName().equals("Asynchronous"));
  }
}
