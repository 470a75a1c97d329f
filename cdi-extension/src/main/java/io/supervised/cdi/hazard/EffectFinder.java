package io.supervised.cdi.hazard;

import io.supervised.Keep;
import io.supervised.cdi.hazard.CallGraph.Site;
import io.supervised.cdi.hazard.MethodEffects.Action;
import io.supervised.cdi.hazard.MethodEffects.Effect;
import io.supervised.cdi.hazard.ValueFlow.Value;
import io.supervised.engine.base.stub.MemberUse.Kind;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Produces;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.Buffer;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the {@link MethodEffects} of one method. It knows the methods of libraries only by their names. */
final class EffectFinder {

  private static final Pattern CHANGING = Pattern.compile(
      "(add|put|remove|poll|offer|set|replace|compute|append|delete|getAnd|compareAnd|increment|decrement|accumulate|update).*"
          + "|pop|push|take|clear|sort|retainAll|merge|insert|reverse|shuffle|swap|fill|rotate|copy|flip|roll|and|andNot|x?or");
  private static final Pattern ADVANCING = Pattern.compile(
      "(next|read|skip|previous).*|find|results|lines|transferTo|forEachRemaining|tryAdvance");
  private static final Pattern REWINDING = Pattern.compile("reset|beforeFirst|first|absolute|seek");

  /** A change of their result is a change of their receiver. */
  private static final Pattern VIEWS = Pattern.compile(
      "(append|descending|synchronized).*|insert|.*[iI]terator|(key|entry)Set|values|(sub|head|tail)[A-Z].*|asList|reversed");

  /** These return a new container. */
  private static final Pattern COPIES =
      Pattern.compile("collect|to[A-Z].*|copyOf.*|clone|of|split");

  private final CallGraph graph;
  private final Method method;
  private final Set<Class<?>> classes;
  private final List<Site> sites;
  private final ValueFlow flow;

  /** The fields of the lambdas among the classes, by the values that they may have captured. */
  private final Map<Value, Set<Field>> captures = new HashMap<>();

  private final Set<Site> lambdas = new HashSet<>();

  /** The classes whose instances the code may call. */
  private final Set<Class<?>> receivers = new HashSet<>();

  private final Map<Object, Set<Effect>> effects = new HashMap<>();
  private final Set<Object> followed = new HashSet<>();

  /**
   * A value on the way back from a statement.
   *
   * @param effect null if the value only leads to the object
   * @param element whether the object is an element of the value
   */
  private record Trace(Value value, @Nullable Effect effect, boolean element) {}

  /** Examines a method, and what it can call on instances of these classes. */
  EffectFinder(CallGraph graph, Method method, Set<Class<?>> classes) {
    this.graph = graph;
    this.method = method;
    this.classes = Set.copyOf(classes);
    classes.stream().filter(Class::isHidden).forEach(this::findLambdas);
    receivers.addAll(classes);
    Set<Site> reached;
    do {
      reached = CallGraph.closure(
          Stream.concat(graph.sitesIn(method), lambdas.stream()),
          site -> Stream.concat(graph.calleesOf(site), implementationsOf(site))
              .flatMap(graph::sitesIn));
    } while (addReceivers(reached));
    this.sites = List.copyOf(reached);
    this.flow = new ValueFlow(graph, sites);
  }

  /** Adds the objects and lambdas that this code, its classes or a producer create, and returns whether any is new. */
  private boolean addReceivers(Set<Site> reached) {
    List<Class<?>> functions = reached.stream()
        .filter(site -> site.operands() > 1 && CallGraph.invokesFunction(site))
        .<Class<?>>map(Site::owner)
        .toList();
    Stream<Class<?>> providers = graph
        .ownBeans()
        .filter(bean -> functions.stream().anyMatch(function -> provides(bean, function)));
    Stream<Class<?>> withStaticFields = reached.stream()
        .flatMap(site -> ValueFlow.operand(site, 0))
        .filter(value -> value.is(Kind.OTHER))
        .map(Value::owner);
    Stream<Class<?>> withCode = reached.stream().map(site -> site.in().getDeclaringClass());
    List<Class<?>> types = Stream.of(providers, withStaticFields, withCode)
        .<Class<?>>flatMap(each -> each)
        .distinct()
        .toList();
    List<Site> setUp = types.stream().flatMap(graph::setUpOf).toList();
    int known = receivers.size() + lambdas.size();
    receivers.addAll(types);
    Stream.concat(reached.stream(), setUp.stream())
        .flatMap(graph::createdBy)
        .forEach(receivers::add);
    boolean invokesLambda = functions.stream().distinct().anyMatch(EffectFinder::isFunctional);
    setUp.stream()
        .filter(
            site -> site.step().kind() == Kind.LAMBDA && invokesLambda && !graph.usesLibrary(site))
        .forEach(lambdas::add);
    return receivers.size() + lambdas.size() > known;
  }

  private static boolean isFunctional(Class<?> type) {
    return type.isAnnotationPresent(FunctionalInterface.class)
        || Stream.of(type.getMethods())
                .filter(each -> Modifier.isAbstract(each.getModifiers()))
                .map(Method::getName)
                .distinct()
                .count()
            == 1;
  }

  private boolean provides(Class<?> bean, Class<?> function) {
    return function.isAssignableFrom(bean)
        || graph
            .methodsOf(bean)
            .anyMatch(each -> each.isAnnotationPresent(Produces.class)
                && function.isAssignableFrom(((Method) each).getReturnType()));
  }

  private static boolean fires(Site site) {
    return site.owner() == Event.class && site.name().equals("fire");
  }

  private static boolean isObserver(Executable code) {
    return Stream.of(code.getParameters())
        .anyMatch(each -> each.isAnnotationPresent(Observes.class));
  }

  private Stream<Executable> implementationsOf(Site site) {
    if (fires(site)) {
      return graph.ownBeans().flatMap(graph::methodsOf).filter(EffectFinder::isObserver);
    }
    Class<?> owner = site.owner();
    return receivers.stream()
        .filter(type -> !type.isHidden()
            && site.usesMethod()
            && site.step().kind() != Kind.DIRECT_CALL
            && owner.isAssignableFrom(type))
        .flatMap(type -> graph.find(type, site.step().member()).stream());
  }

  /** The class of a lambda does not name its body, so this takes each one of its class that captures the same types. */
  private void findLambdas(Class<?> lambda) {
    Field[] fields = lambda.getDeclaredFields();
    if (Iterable.class.isAssignableFrom(lambda)) {
      Stream.of(fields)
          .forEach(field -> record(field, new Effect(Action.ADVANCE, Object.class, "")));
    }
    Stream.of(lambda.getNestHost().getNestMembers())
        .filter(type -> lambda.getName().startsWith(type.getName() + "$$"))
        .flatMap(graph::methodsOf)
        .flatMap(graph::sitesIn)
        .filter(site -> site.step().kind() == Kind.LAMBDA
            && site.operands() == fields.length
            && fits(site, fields))
        .forEach(site -> {
          lambdas.add(site);
          IntStream.range(0, fields.length)
              .forEach(at -> ValueFlow.operand(site, at)
                  .forEach(value ->
                      captures.computeIfAbsent(value, first -> new HashSet<>()).add(fields[at])));
        });
  }

  private static boolean fits(Site lambda, Field[] captured) {
    int receivers =
        captured.length > 0 && lambda.owner().isAssignableFrom(captured[0].getType()) ? 1 : 0;
    return lambda
        .step()
        .member()
        .contains(Stream.of(captured)
            .skip(receivers)
            .map(field -> field.getType().descriptorString())
            .collect(Collectors.joining()));
  }

  MethodEffects find() {
    var unused = CallGraph.closure(sites.stream().flatMap(this::tracesOf), this::stepBack);
    if (followed.contains(MethodEffects.ANYWHERE)) {
      IntStream.rangeClosed(1, method.getParameterCount()).forEach(followed::add);
      sites.stream()
          .filter(site -> site.step().kind() == Kind.READ)
          .forEach(site -> CallGraph.fieldOf(site.in(), site.step()).ifPresent(followed::add));
    }
    return new MethodEffects(effects, followed, classes, graph.hasCode(method));
  }

  /** Whether the method, or that of a child which it calls, visibly changes a kept field. */
  boolean changesKeptField() {
    Stream<Object> assigned = sites.stream()
        .filter(site -> site.step().kind() == Kind.WRITE && site.in() instanceof Method)
        .flatMap(site -> CallGraph.fieldOf(site.in(), site.step()).stream());
    return Stream.concat(assigned, changedSources())
        .anyMatch(each -> each instanceof Field field && field.isAnnotationPresent(Keep.class));
  }

  private Stream<Object> changedSources() {
    return find().bySource().entrySet().stream()
        .filter(source ->
            source.getValue().stream().anyMatch(effect -> effect.action() != Action.ADVANCE))
        .map(Map.Entry::getKey);
  }

  /** Whether the method of a child can change that child or another one. */
  boolean mayChangeChild() {
    return !graph.hasCode(method)
        || changedSources().findAny().isPresent()
        || sites.stream()
            .anyMatch(site -> (site.step().kind() == Kind.WRITE && site.in() instanceof Method)
                || (graph.usesLibrary(site) && !isHarmless(site)));
  }

  /** An unknown method of a library may reach a child, as that of a lock or a workflow does. */
  private static boolean isHarmless(Site call) {
    return call.step().owner().matches("(java/(lang|util|math|time|text)/.*|.*Logger)?")
        || call.name()
            .matches(
                "(get|is)([A-Z].*)?|<init>|id|name|now|entities|child|proxy|within|call|read|ifExists|count|size");
  }

  private Stream<Trace> tracesOf(Site site) {
    Class<?> owner = site.owner();
    String name = site.name();
    if (site.step().kind() == Kind.WRITE) {
      return trace(site, 0, change(site, owner, name));
    } else if (!site.usesMethod() || ObjectKinds.isValue(owner)) {
      return Stream.empty();
    } else if (!graph.usesLibrary(site)) {
      // The class of the receiver decides which code runs.
      return site.step().kind() != Kind.DIRECT_CALL
              && graph
                  .target(site)
                  .filter(CallGraph::isOverridable)
                  .filter(callee -> Modifier.isAbstract(callee.getModifiers())
                      || site.step().member().endsWith(")V"))
                  .isPresent()
          ? trace(site, 0, null)
          : Stream.empty();
    } else if (name.equals("arraycopy")) {
      return trace(site, 2, change(site, Object.class, ""));
    } else if (name.equals("drainTo") || name.equals("toCollection")) {
      return ValueFlow.operandsFrom(site, 0)
          .map(each -> new Trace(each, change(site, Collection.class, ""), each.is(Kind.LAMBDA)));
    } else if (CHANGING.matcher(name).matches() || Buffer.class.isAssignableFrom(owner)) {
      boolean anyType = site.step().kind() == Kind.DIRECT_CALL || owner == Map.Entry.class;
      return trace(site, 0, change(site, anyType ? Object.class : owner, ""));
    } else if (REWINDING.matcher(name).matches() || site.step().member().equals("find(I)Z")) {
      return trace(site, 0, new Effect(Action.REWIND, owner, ""));
    }
    Effect advance = new Effect(Action.ADVANCE, Object.class, "");
    if (site.step()
        .member()
        .matches(
            ".*(Reader|Readable|InputStream|[iI]terator|Enumeration|Parser|ResultSet);.*\\).*")) {
      return ValueFlow.operandsFrom(site, 0).map(cursor -> new Trace(cursor, advance, false));
    } else if (ADVANCING.matcher(name).matches()) {
      return trace(site, 0, advance);
    }
    return CallGraph.invokesFunction(site) ? trace(site, 0, null) : Stream.empty();
  }

  private Effect change(Site site, Class<?> owner, String field) {
    boolean locks = graph
        .sitesIn(site.in())
        .anyMatch(other -> other.name().equals("lock") && graph.usesLibrary(other));
    return new Effect(locks ? Action.CHANGE_UNDER_LOCK : Action.CHANGE, owner, field);
  }

  private Stream<Trace> trace(Site site, int operand, @Nullable Effect effect) {
    return trace(site, operand, effect, false);
  }

  private Stream<Trace> trace(Site site, int operand, @Nullable Effect effect, boolean element) {
    if (operand >= site.operands() && lambdas.contains(site)) {
      record(MethodEffects.ANYWHERE, effect);
    }
    return Stream.concat(
        flow.argument(site, operand).map(value -> new Trace(value, effect, element)),
        flow.suppliers(site, operand).map(value -> new Trace(value, effect, true)));
  }

  private Stream<Trace> stepBack(Trace trace) {
    Value value = trace.value();
    Effect effect = trace.effect();
    captures.getOrDefault(value, Set.of()).forEach(field -> record(field, effect));
    if (value.is(Kind.PARAMETER)) {
      if (value.in().equals(method)) {
        record(value.step().index(), effect);
      } else if (isObserver(value.in()) && !value.isThis()) {
        return sites.stream()
            .filter(EffectFinder::fires)
            .flatMap(firing -> trace(firing, 1, effect, trace.element()));
      }
      return flow.callersOf(value.in()).stream()
          .flatMap(caller -> trace(caller, value.step().index(), effect, trace.element()));
    }
    Stream<Trace> same =
        flow.sources(value).map(source -> new Trace(source, effect, trace.element()));
    Site producer = flow.producer(value).findAny().orElse(null);
    if (producer != null && readsNewObject(producer)) {
      // That field of an argument is another one, so only what the code has put into this one
      // counts.
      return (value.is(Kind.READ) ? Stream.of(value) : flow.sources(value))
          .flatMap(flow::sources)
          .map(source -> new Trace(source, effect, trace.element()));
    }
    if (producer != null && value.is(Kind.READ)) {
      Optional<Field> field = CallGraph.fieldOf(value.in(), value.step())
          .filter(each -> !ObjectKinds.isValue(each.getType()));
      field.ifPresent(each -> record(each, effect));
      Stream<Trace> added = trace.element() ? ingredientsOf(trace) : Stream.empty();
      return field.isEmpty()
          ? Stream.empty()
          : Stream.concat(Stream.concat(same, added), trace(producer, 0, null));
    }
    boolean ofLibrary = producer != null && graph.usesLibrary(producer);
    if (producer != null
        && ofLibrary
        && !trace.element()
        && VIEWS.matcher(producer.name()).matches()) {
      // An iterator that the method has obtained itself is new in each run.
      return effect == null || effect.action() == Action.ADVANCE
          ? Stream.empty()
          : trace(producer, 0, new Effect(effect.action(), Object.class, effect.field()));
    } else if (producer != null && StubBypasses.obtainsStub(producer)) {
      return Stream.empty();
    }
    return trace.element()
            || (producer != null
                && ofLibrary
                && !COPIES.matcher(producer.name()).matches())
        ? Stream.concat(same, ingredientsOf(trace))
        : same;
  }

  private Stream<Trace> ingredientsOf(Trace trace) {
    return flow.ingredients(trace.value()).map(part -> new Trace(part, trace.effect(), true));
  }

  /** Whether a site reads a field of an object that the code has created, directly or with a getter. */
  private boolean readsNewObject(Site site) {
    List<Value> results = flow.sources(new Value(site)).toList();
    boolean getter = site.operands() == 1
        && results.size() == 1
        && results.get(0).is(Kind.READ)
        && flow.producer(results.get(0))
            .flatMap(read -> ValueFlow.operand(read, 0))
            .allMatch(Value::isThis);
    return (site.step().kind() == Kind.READ || getter)
        && CallGraph.closure(ValueFlow.operand(site, 0), flow::sources).stream()
            .allMatch(each -> each.is(Kind.NEW)
                || (!each.is(Kind.READ)
                    && !isFromOutside(each)
                    && flow.sources(each).findAny().isPresent()));
  }

  private boolean isFromOutside(Value value) {
    return captures.containsKey(value)
        || (value.is(Kind.PARAMETER)
            && (value.in().equals(method)
                || flow.callersOf(value.in()).stream()
                    .anyMatch(caller -> caller.step().kind() == Kind.LAMBDA)));
  }

  private void record(Object source, @Nullable Effect effect) {
    followed.add(source);
    if (effect != null) {
      effects.computeIfAbsent(source, first -> new HashSet<>()).add(effect);
    }
  }
}
