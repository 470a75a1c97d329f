package io.supervised.cdi.hazard;

import static java.util.Objects.requireNonNull;

import io.supervised.Supervisor;
import io.supervised.cdi.hazard.CallGraph.Site;
import io.supervised.cdi.transaction.UnitBeans;
import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.base.stub.MemberUse;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.bean.SupervisedBean;
import jakarta.enterprise.inject.spi.InjectionPoint;
import jakarta.interceptor.Interceptor;
import java.lang.reflect.Executable;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Collects the classes of an application during its deployment, and then inspects their code. Thread-safe. */
public final class CodeInspection {

  /** The priority of the first interceptor that notices the failed runs of a method. */
  public static final int OUTERMOST_PRIORITY = Interceptor.Priority.PLATFORM_BEFORE + 202;

  /** Workflows are an optional library. */
  private static final String WORKFLOW_CLASS = "io.supervised.workflow.Workflow";

  static final String WORKFLOW_METHOD =
      "run(Lio/supervised/workflow/Steps;Ljava/lang/Object;)Ljava/lang/Object;";

  private final Set<Class<?>> classes = ConcurrentHashMap.newKeySet();
  private final Map<Class<?>, Set<Class<?>>> usersByType = new ConcurrentHashMap<>();

  /**
   * The result of an inspection.
   *
   * @param refusals one message for each place that can give a wrong result
   */
  public record Findings(List<String> refusals, CreatedExceptions exceptions) {}

  /** Takes the class of an enabled bean, interceptor or decorator. */
  public void see(Class<?> bean) {
    classes.add(bean);
  }

  /** Takes an injection point, whose class need not be a bean. */
  public void see(InjectionPoint point) {
    see(point.getMember().getDeclaringClass(), point.getType());
  }

  private void see(Class<?> user, Type injected) {
    if (injected instanceof ParameterizedType generic) {
      see(user, generic.getRawType());
      Stream.of(generic.getActualTypeArguments()).forEach(argument -> see(user, argument));
    } else if (injected instanceof Class<?> type) {
      usersByType.computeIfAbsent(type, none -> ConcurrentHashMap.newKeySet()).add(user);
    }
  }

  /**
   * Inspects the supervised beans, the beans with units, the classes that inject either, and what all these call.
   *
   * @param interceptsThis whether the container also intercepts the calls that a bean makes to itself
   */
  public Findings inspect(
      Collection<Class<?>> supervised, Predicate<Class<?>> hasUnits, boolean interceptsThis) {
    Set<Class<?>> subjects = new HashSet<>(supervised);
    classes.stream().filter(hasUnits).forEach(subjects::add);
    Set<Class<?>> roots = new HashSet<>(subjects);
    Stream.concat(subjects.stream(), Stream.of(Supervisor.class))
        .forEach(type -> roots.addAll(usersByType.getOrDefault(type, Set.of())));
    CallGraph graph = new CallGraph(classes, ApplicationClasses.of(roots));
    List<Site> sites =
        graph.reachableFrom(roots.stream().flatMap(graph::methodsOf).toList());
    ReceiverTracer receivers = new ReceiverTracer(graph, new ValueFlow(graph, sites), supervised);
    List<Class<?>> entities =
        supervised.stream().filter(bean -> EntityType.of(bean).isPresent()).toList();

    Map<Class<?>, Set<Method>> unitsByBean = new HashMap<>();
    subjects.forEach(bean -> unitsByBean.put(
        bean,
        methodsOf(
            graph, bean, method -> hasUnits.test(bean) && UnitBeans.beginsUnit(bean, method))));
    List<Site> inUnits = graph.reachableFrom(unitsByBean.values().stream()
        .flatMap(Set::stream)
        .flatMap(unit -> withReceivedLambdas(unit, receivers))
        .toList());
    Set<Executable> starting = inUnits.stream()
        .filter(site -> ThreadStarts.startsTask(graph, site))
        .map(Site::in)
        .collect(Collectors.toSet());
    Set<Executable> leadingToStart = graph.leadingTo(starting, inUnits);

    Set<String> refusals = new TreeSet<>();
    new StubBypasses(graph, receivers, supervised).in(sites).forEach(refusals::add);
    for (Class<?> bean : subjects) {
      boolean entity = EntityType.of(bean).isPresent();
      Set<Method> units = requireNonNull(unitsByBean.get(bean));
      for (Method unit : units) {
        if (Stream.of("Asynchronous", "Timeout", "Fallback")
            .allMatch(name -> hasFaultTolerance(bean, unit, name))) {
          graph
              .unlessAccepted(HazardLog.LOG.commitsAfterTimeout(CallGraph.describe(unit)), unit)
              .forEach(refusals::add);
        }
        for (Executable code : withReceivedLambdas(unit, receivers)
            .filter(leadingToStart::contains)
            .toList()) {
          for (Site start : new ThreadStarts(graph, code, classes, entities).inUnit(starting)) {
            graph
                .unlessAccepted(describeStart(unit, start), unit, code, start.in())
                .forEach(refusals::add);
          }
        }
      }
      for (Executable run : graph.find(bean, WORKFLOW_METHOD).stream().toList()) {
        for (Site start : new ThreadStarts(graph, run, classes, supervised).inWorkflow(run)) {
          graph
              .unlessAccepted(
                  HazardLog.LOG.taskOutsideStep(CallGraph.describe(start.in()), start.name()),
                  start.in())
              .forEach(refusals::add);
        }
      }
      if (!units.isEmpty() && (entity || !interceptsThis)) {
        refusals.addAll(new SelfInvocations(graph, receivers, bean, units, supervised).find());
      }
      if (entity || !units.isEmpty()) {
        UnnoticedCatches catches = new UnnoticedCatches(graph, classes);
        catches.within(units).forEach(refusals::add);
        catches
            .of(bean, entity ? methodsOf(graph, bean, any -> true) : units)
            .forEach(refusals::add);
      }
    }
    for (Class<?> bean : roots) {
      if (classes.contains(bean) && supervised.stream().noneMatch(bean::isAssignableFrom)) {
        new IgnoredKeys(graph).of(bean, methodsOf(graph, bean, any -> true)).forEach(refusals::add);
      }
    }
    refusals.addAll(graph.unreadable());
    return new Findings(List.copyOf(refusals), new CreatedExceptions(graph, sites, supervised));
  }

  /** The changes of these beans that their states would lack. */
  public List<String> inspectStates(List<SupervisedBean> beans) {
    List<Class<?>> types = beans.stream().<Class<?>>map(SupervisedBean::type).toList();
    CallGraph graph = new CallGraph(classes, ApplicationClasses.of(types));
    ValueFlow flow = new ValueFlow(graph, List.of());
    return beans.stream()
        .filter(bean -> bean.state().isPresent())
        .flatMap(bean ->
            new LostChanges(graph, new FieldChanges(graph, flow, bean.type(), types), bean).find())
        .distinct()
        .toList();
  }

  /** The reasons in the code of these handlers, and in what they call, for which their attempts cannot be ended safely. */
  public List<String> inspectHandlers(Collection<Class<?>> handlers) {
    CallGraph graph = new CallGraph(classes, ApplicationClasses.of(handlers));
    return handlers.stream()
        .flatMap(handler -> new LookedUpTransactions(graph, classes)
            .from(
                handler,
                Declarations.handlerMethodsOf(handler)
                    .flatMap(method -> graph.find(handler, CallGraph.signature(method)).stream())
                    .toList()))
        .toList();
  }

  /** The steps in the exception handlers of the workflows among these beans, which fail the deployment. */
  public List<String> inspectWorkflows(Collection<Class<?>> supervised) {
    // A workflow may inherit its code from another archive.
    List<Class<?>> known = supervised.stream()
        .flatMap(bean -> Declarations.typesOf(bean).stream())
        .filter(type -> Stream.<Class<?>>iterate(
                type.getSuperclass(), Objects::nonNull, Class::getSuperclass)
            .anyMatch(base -> base.getName().equals(WORKFLOW_CLASS)))
        .toList();
    CallGraph graph = new CallGraph(classes, ApplicationClasses.of(known));
    return supervised.stream()
        .filter(known::contains)
        .flatMap(bean -> graph.find(bean, WORKFLOW_METHOD).stream()
            .flatMap(run -> new StepsInHandlers(graph, bean, run).find()))
        .distinct()
        .sorted()
        .toList();
  }

  private static Stream<Executable> withReceivedLambdas(Method unit, ReceiverTracer receivers) {
    ValueFlow flow = receivers.flow();
    return Stream.concat(
        Stream.of(unit),
        flow.callersOf(unit).stream()
            .flatMap(call -> ValueFlow.operandsFrom(call, 1))
            .filter(argument -> argument.is(MemberUse.Kind.LAMBDA))
            .flatMap(flow::producer)
            .flatMap(receivers.graph()::calleesOf));
  }

  private static String describeStart(Method unit, Site start) {
    String operation = start.owner().getSimpleName() + "." + start.name() + "()";
    return HazardLog.LOG.startsThreads(
        CallGraph.describe(unit), operation, CallGraph.describe(start.in()));
  }

  private static boolean hasFaultTolerance(Class<?> bean, Method method, String annotation) {
    return Stream.of(bean.getAnnotations(), method.getAnnotations())
        .flatMap(Stream::of)
        .anyMatch(each -> each.annotationType()
            .getName()
            .equals("org.eclipse.microprofile.faulttolerance." + annotation));
  }

  /** Selects from the methods that other beans can call. */
  private static Set<Method> methodsOf(CallGraph graph, Class<?> bean, Predicate<Method> wanted) {
    return graph
        .methodsOf(bean)
        .filter(method -> CallGraph.isOverridable(method) && !method.isSynthetic())
        .filter(method ->
            graph.find(bean, CallGraph.signature(method)).orElseThrow().equals(method))
        .map(Method.class::cast)
        .filter(wanted)
        .collect(Collectors.toSet());
  }
}
