package io.supervised.cdi.hazard;

import io.supervised.BeforeLastSnapshot;
import io.supervised.ChildContext;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Scheduled;
import io.supervised.Stateful;
import io.supervised.cdi.hazard.CallGraph.Site;
import io.supervised.cdi.hazard.FieldChanges.Change;
import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.base.stub.MemberUse.Kind;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.StateRules;
import io.supervised.spi.Library;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Inject;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the changes of a bean with state that no snapshot would have. Not thread-safe. */
final class LostChanges {

  /** The container sets a field with one of these, and no caller runs such a method. */
  private static final Set<String> OF_INSTANCE = Set.of(
      "AfterRestore",
      "AroundInvoke",
      "BeforeLastSnapshot",
      "ConfigProperty",
      "Context",
      "EJB",
      "Inject",
      "PersistenceContext",
      "PersistenceUnit",
      "PostConstruct",
      "PreDestroy",
      "Resource",
      "Run");

  /** The type of the field that Lombok generates for a lazy getter, which cannot be transient. */
  private static final String LAZY_GETTER =
      "java.util.concurrent.atomic.AtomicReference<java.lang.Object>";

  /** No state can have these, so nobody has forgotten to keep them. */
  private static final List<Class<?>> RESOURCES =
      List.of(AutoCloseable.class, Executor.class, Future.class, Scheduled.class, Thread.class);

  private final CallGraph graph;
  private final FieldChanges changes;
  private final SupervisedBean bean;
  private final Class<?> type;
  private final List<Method> methods;
  private final Set<Field> kept;

  LostChanges(CallGraph graph, FieldChanges changes, SupervisedBean bean) {
    this.graph = graph;
    this.changes = changes;
    this.bean = bean;
    this.type = bean.type();
    this.methods = graph
        .methodsOf(type)
        .filter(each -> each instanceof Method && !Modifier.isStatic(each.getModifiers()))
        .filter(each -> !CallGraph.isOverridable(each)
            || graph.find(type, CallGraph.signature(each)).orElseThrow().equals(each))
        .map(Method.class::cast)
        .sorted(Comparator.comparing(Method::isSynthetic).thenComparing(Method::getName))
        .toList();
    this.kept = (isStateful()
            ? readBy(method -> method.getName().equals("snapshot"))
            : fields().filter(field -> field.isAnnotationPresent(Keep.class)))
        .collect(Collectors.toSet());
  }

  /** One message for each field and method. There is none if a snapshot reads the fields by reflection. */
  Stream<String> find() {
    return kept.isEmpty()
        ? Stream.empty()
        : Stream.of(forgotten(), inReadOnlyMethods(), inLoop()).flatMap(found -> found);
  }

  private Stream<String> forgotten() {
    List<Method> callbacks = methods.stream().filter(this::isCallback).toList();
    Set<Field> settled = new HashSet<>(kept);
    callbacks.forEach(callback -> changes.of(callback).stream()
        .filter(change -> rebuilds(callback, change))
        .forEach(change -> settled.add(change.field())));
    readBy(method -> method.isAnnotationPresent(BeforeLastSnapshot.class)).forEach(settled::add);
    Set<Executable> ofCallbacks =
        graph.reachableFrom(callbacks).stream().map(Site::in).collect(Collectors.toSet());
    List<String> found = new ArrayList<>();
    for (Method method : methods) {
      if (!callbacks.contains(method)
          && (CallGraph.isOverridable(method) || !ofCallbacks.contains(method))) {
        for (Change change : changes.of(method)) {
          if (change.owned() && isData(change.field()) && settled.add(change.field())) {
            graph.unlessAccepted(describe(change.field(), method), method).forEach(found::add);
          }
        }
      }
    }
    return found.stream();
  }

  /** Whether each instance gets a value of its own for a field. A callback that merely initializes or clears it derives nothing. */
  private boolean rebuilds(Method callback, Change change) {
    return !callback.isAnnotationPresent(PreDestroy.class)
        && !((callback.isAnnotationPresent(PostConstruct.class)
                || callback.isAnnotationPresent(Inject.class))
            && change.assigns()
            && changes.assignsInitialValue(change.site()));
  }

  private String describe(Field field, Method method) {
    String declaration = field.getType().getSimpleName() + " " + field.getName();
    return HazardLog.LOG.notKept(
        CallGraph.describe(method),
        nameOf(field),
        isStateful()
            ? "Add it to snapshot() and restore()"
            : "Declare it as '@Keep " + declaration + "'"
                + (Modifier.isFinal(field.getModifiers()) ? ", without final" : ""),
        declaration);
  }

  private Stream<String> inReadOnlyMethods() {
    return methods.stream()
        .filter(method -> CallGraph.isOverridable(method) && !method.isSynthetic())
        .filter(method -> Declarations.of(type, method).onMethod(ReadOnly.class).isPresent())
        .flatMap(method -> changeOfState(method)
            .flatMap(change -> graph.unlessAccepted(
                HazardLog.LOG.changedByReadOnly(
                    CallGraph.describe(method),
                    nameOf(change.field()),
                    CallGraph.describe(change.site().in())),
                method,
                change.site().in())));
  }

  /** The other durabilities have chosen to lose recent changes. */
  private Stream<String> inLoop() {
    return bean.workLoop().stream()
        .filter(loop -> bean.state().filter(StateRules::replicatesEachCall).isPresent())
        .flatMap(loop -> graph.find(type, CallGraph.signature(loop)).stream())
        .filter(loop -> graph.reachableFrom(graph.methodsOf(type).toList()).stream()
            .noneMatch(site -> site.name().equals("checkpoint")
                && ChildContext.class.isAssignableFrom(site.owner())))
        .flatMap(loop -> changeOfState(loop)
            .flatMap(change -> graph.unlessAccepted(
                HazardLog.LOG.loopWithoutCheckpoint(
                    CallGraph.describe(loop), nameOf(change.field())),
                loop)));
  }

  private Stream<Change> changeOfState(Executable method) {
    return changes.of(method).stream()
        .filter(change -> kept.contains(change.field()) && !createsLazily(change.site()))
        .limit(1);
  }

  /** A getter that replaces null with an empty container loses nothing. It reads the field before and after. */
  private boolean createsLazily(Site write) {
    return write.step().kind() == Kind.WRITE
        && ValueFlow.operand(write, 1)
            .allMatch(value -> value.is(Kind.NEW) && value.owner() != Object.class)
        && changes.assignsInitialValue(write)
        && graph
                .sitesIn(write.in())
                .filter(site -> site.step().kind() == Kind.READ && site.name().equals(write.name()))
                .map(read -> read.step().index() < write.step().index())
                .distinct()
                .count()
            == 2;
  }

  /** A replay rebuilds the fields of a workflow. */
  private boolean isCallback(Method method) {
    return belongsToInstance(method)
        || CallGraph.signature(method).equals(CodeInspection.WORKFLOW_METHOD)
        || (isStateful() && Set.of("snapshot", "restore").contains(method.getName()));
  }

  private static boolean belongsToInstance(AnnotatedElement member) {
    return Stream.of(member.getAnnotations())
        .anyMatch(each -> OF_INSTANCE.contains(each.annotationType().getSimpleName()));
  }

  private static boolean isData(Field field) {
    return !Modifier.isTransient(field.getModifiers())
        && !field.isSynthetic()
        && !field.getName().contains("$")
        && !belongsToInstance(field)
        && !field.getGenericType().getTypeName().equals(LAZY_GETTER)
        && !field.getDeclaringClass().getPackage().isAnnotationPresent(Library.class)
        && RESOURCES.stream().noneMatch(each -> each.isAssignableFrom(field.getType()));
  }

  private Stream<Field> readBy(Predicate<Method> readers) {
    return graph.reachableFrom(methods.stream().filter(readers).toList()).stream()
        .filter(site -> site.step().kind() == Kind.READ && site.owner().isAssignableFrom(type))
        .flatMap(site -> CallGraph.fieldOf(site.in(), site.step()).stream());
  }

  private Stream<Field> fields() {
    return Declarations.typesOf(type).stream().flatMap(each -> Stream.of(each.getDeclaredFields()));
  }

  private boolean isStateful() {
    return Stateful.class.isAssignableFrom(type);
  }

  private static String nameOf(Field field) {
    return field.getDeclaringClass().getSimpleName() + "." + field.getName();
  }
}
