package io.supervised.cdi.hazard;

import static java.util.Objects.requireNonNull;

import io.supervised.cdi.hazard.Route.Action;
import io.supervised.cdi.hazard.Route.Effect;
import io.supervised.cdi.hazard.Route.Sighting;
import io.supervised.cdi.hazard.Worklist.Cell;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EventObject;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The objects that a method can meet, and which of them can refer to which. One node stands for many objects, and a
 * reference is never removed, so the model contains each state of each run. Not thread-safe.
 */
final class ObjectModel {

  private static final int ROUTE_LENGTH = 3;

  /** What a node stands for. */
  enum Origin {
    /** The objects on a route. */
    ARGUMENT,
    /** Those that one instruction creates. */
    CREATED,
    /** Those that one call of the JDK creates. Their type is only a bound. */
    RESULT,
    /** The lambdas of one instruction. Their type is their interface. */
    FUNCTION,
    /** Objects of one class that exist outside the arguments, such as a bean. */
    EXISTING,
    /** Any other object. */
    UNKNOWN
  }

  /** An object that the JDK may call back through an interface. */
  record Hook(Node target, Class<?> type) {}

  /** Some objects that the analysis does not tell apart. */
  final class Node {
    final Origin origin;
    final Class<?> type;

    /** The containers of which these are views. */
    final Cell<Node> sources = work.cell();

    final Cell<Hook> callbacks = work.cell();
    private final @Nullable Route route;
    private final Cell<Node> elements = work.cell();
    private final Map<Field, Cell<Node>> fields = new HashMap<>();
    private final Cell<Node> anyField = work.cell();
    private final Cell<Action> exposure = work.cell();

    private Node(Origin origin, Class<?> type, @Nullable Route route) {
      this.origin = origin;
      this.type = type;
      this.route = route;
    }

    boolean isOutside() {
      return origin == Origin.EXISTING || origin == Origin.UNKNOWN;
    }

    Route route() {
      return requireNonNull(route);
    }
  }

  private final Worklist work;
  private final Map<List<Object>, Set<Class<?>>> sighted = new HashMap<>();
  private final Map<List<Object>, Node> routes = new LinkedHashMap<>();
  private final Map<Object, Node> others = new HashMap<>();
  private final Set<List<Object>> exposed = new HashSet<>();

  final Node unknown;

  /** Stands for all arguments where their fields are assigned, because two routes can lead to one object. */
  private final Node arguments;

  /** The exceptions that the code creates. */
  final Cell<Node> exceptions;

  /** The functions that have reached code which cannot be followed. */
  final Cell<Node> exposedFunctions;

  ObjectModel(Worklist work, Set<Sighting> sightings) {
    this.work = work;
    this.unknown = new Node(Origin.UNKNOWN, Object.class, null);
    this.arguments = new Node(Origin.CREATED, Object.class, null);
    this.exceptions = work.cell();
    this.exposedFunctions = work.cell();
    sightings.forEach(each ->
        sighted.computeIfAbsent(each.steps(), first -> new LinkedHashSet<>()).add(each.type()));
  }

  /** The one node of an instruction, or of any other key. */
  Node node(Origin origin, Object key, Class<?> type) {
    return others.computeIfAbsent(
        List.of(origin, key, type), first -> new Node(origin, type, null));
  }

  Node existing(Class<?> type) {
    return node(Origin.EXISTING, type, type);
  }

  /** The objects of a route that begins with a parameter or a field. */
  Node root(Object step) {
    return at(List.of(step));
  }

  private Node at(List<Object> steps) {
    return routes.computeIfAbsent(
        steps,
        first -> new Node(
            Origin.ARGUMENT,
            Object.class,
            new Route(steps, sighted.getOrDefault(steps, Set.of()))));
  }

  private Node through(Node argument, Object step) {
    List<Object> steps = new ArrayList<>(argument.route().steps);
    steps.add(step);
    Node next =
        at(List.copyOf(steps.subList(Math.max(0, steps.size() - ROUTE_LENGTH), steps.size())));
    argument.route().next.put(step, next.route());
    return next;
  }

  /** The classes that were found on a route. From now on, the result depends on them. */
  Set<Class<?>> classesOf(Node argument) {
    argument.route().needsClasses = true;
    return argument.route().classes;
  }

  /** Those nodes whose objects can have a type, unless it is that of a value. */
  List<Node> ofType(Collection<Node> nodes, Class<?> type) {
    return ObjectKinds.isPlainValue(type)
        ? List.of()
        : nodes.stream().filter(node -> canBe(node, type)).toList();
  }

  private boolean canBe(Node node, Class<?> type) {
    return type == Object.class
        || switch (node.origin) {
          case ARGUMENT ->
            node.route().classes.isEmpty()
                || node.route().classes.stream().anyMatch(type::isAssignableFrom)
                || classesOf(node).stream().anyMatch(ObjectKinds::isManaged);
          case CREATED, EXISTING ->
            type.isAssignableFrom(node.type) || (type.isArray() && node.type.isArray());
          case FUNCTION -> type.isAssignableFrom(node.type);
          case RESULT ->
            (type.isArray() || ObjectKinds.isOfJdk(type))
                && (type.isAssignableFrom(node.type)
                    || node.type.isAssignableFrom(type)
                    || (type.isArray() && node.type.isArray()));
          case UNKNOWN -> true;
        };
  }

  /** What the code has stored in a field of these objects, or has found there if they are arguments. */
  Set<Node> read(Node owner, Field field) {
    Set<Node> values = new LinkedHashSet<>(fieldOf(holderOfFields(owner), field).get());
    if (owner.origin == Origin.ARGUMENT) {
      values.add(through(owner, field));
      if (owner.route().classes.stream()
          .anyMatch(type -> field.getDeclaringClass().isAssignableFrom(type)
              && (ObjectKinds.isManaged(type) || !ObjectKinds.fieldsOf(type).contains(field)))) {
        values.add(unknown);
      }
    } else if (!owner.exposure.get().isEmpty()) {
      values.add(unknown);
    }
    return values;
  }

  /** Whatever the code has stored in any field of these objects. */
  List<Node> assignedIn(Node owner) {
    return holderOfFields(owner).anyField.get();
  }

  void write(Node owner, Field field, Collection<Node> values, boolean locks) {
    Node holder = holderOfFields(owner);
    fieldOf(holder, field).addAll(values);
    holder.anyField.addAll(values);
    add(owner, changeOf(locks, field.getDeclaringClass(), field));
  }

  private Node holderOfFields(Node owner) {
    return owner.isOutside() ? unknown : owner.origin == Origin.ARGUMENT ? arguments : owner;
  }

  private Cell<Node> fieldOf(Node holder, Field field) {
    return holder.fields.computeIfAbsent(field, first -> work.cell());
  }

  Set<Node> elementsOf(Node container) {
    if (container.isOutside()) {
      Set<Node> all = new LinkedHashSet<>(unknown.elements.get());
      all.add(unknown);
      return all;
    }
    Set<Node> all = new LinkedHashSet<>(container.elements.get());
    if (container.origin == Origin.ARGUMENT) {
      all.add(through(container, Route.ELEMENT));
      if (container.route().classes.stream().anyMatch(ObjectModel::hidesElements)) {
        all.add(unknown);
      }
    } else if (!container.exposure.get().isEmpty()) {
      all.add(unknown);
    }
    return all;
  }

  /** Whether it can yield objects that no snapshot finds in it, as a future or a stream does. */
  private static boolean hidesElements(Class<?> type) {
    return ObjectKinds.isManaged(type)
        || (ObjectKinds.isOfJdk(type)
            && !type.isArray()
            && !ObjectKinds.isContainer(type)
            && !Map.Entry.class.isAssignableFrom(type)
            && type != EventObject.class
            && type != Optional.class);
  }

  /** Adds elements to a container that the JDK has just made. */
  void fill(Node container, Collection<Node> elements) {
    container.elements.addAll(elements);
  }

  /** Changes the content of a container that is known as a {@code type}, and of all that it is a view of. */
  void change(Node container, Class<?> type, Collection<Node> stored, boolean locks) {
    for (Node each : withSources(container)) {
      (each.isOutside() ? unknown : each).elements.addAll(stored);
      if (ObjectKinds.hasContent(type)) {
        add(
            each,
            changeOf(locks, each.equals(container) && !type.isArray() ? type : Object.class, null));
      }
    }
  }

  Set<Node> withSources(Node view) {
    return CallGraph.closure(Stream.of(view), each -> each.sources.get().stream());
  }

  void act(Node node, Action action, Class<?> type) {
    add(node, new Effect(action, type, null));
  }

  private static void add(Node node, Effect effect) {
    if (node.origin == Origin.ARGUMENT) {
      node.route().effects.add(effect);
    }
  }

  /** What the code has stored in objects that exist outside the arguments, where any other code can find it. */
  Set<Node> published() {
    Set<Node> all = new LinkedHashSet<>(unknown.elements.get());
    all.addAll(unknown.anyField.get());
    all.removeIf(Node::isOutside);
    return all;
  }

  /** Passes objects to code that cannot be followed. */
  void expose(Collection<Node> nodes, boolean locks) {
    Action action = locks ? Action.EXPOSE_UNDER_LOCK : Action.EXPOSE;
    for (Node node : nodes) {
      if (node.origin == Origin.FUNCTION) {
        exposedFunctions.add(node);
      } else if (!node.isOutside() && exposed.add(List.of(node, action))) {
        node.exposure.add(action);
        act(node, action, Object.class);
        work.add(() -> {
          expose(node.elements.get(), locks);
          expose(node.sources.get(), locks);
          expose(assignedIn(node), locks);
          expose(node.callbacks.get().stream().map(Hook::target).toList(), locks);
        });
      }
    }
  }

  /** Forgets the routes within these arguments, whose analysis is incomplete, and exposes them as a whole. */
  void exposeOnly(List<Node> roots) {
    for (Node root : roots) {
      root.route().next.clear();
      act(root, Action.EXPOSE, Object.class);
    }
  }

  /** Marks the routes that lead to others, and returns all of them. To be called once, at the end. */
  List<Route> finish() {
    List<Route> all = routes.values().stream().map(Node::route).toList();
    Map<Route, List<Route>> previous = new HashMap<>();
    for (Route route : all) {
      route
          .next
          .values()
          .forEach(
              next -> previous.computeIfAbsent(next, first -> new ArrayList<>()).add(route));
    }
    leadingTo(all, previous, route -> !route.effects.isEmpty())
        .forEach(route -> route.leadsToEffect = true);
    leadingTo(all, previous, route -> route.needsClasses || route.leadsToEffect)
        .forEach(route -> route.needsClasses = true);
    return all;
  }

  private static Set<Route> leadingTo(
      List<Route> all, Map<Route, List<Route>> previous, Predicate<Route> goal) {
    return CallGraph.closure(
        all.stream().filter(goal), route -> previous.getOrDefault(route, List.of()).stream());
  }

  private static Effect changeOf(boolean locks, Class<?> owner, @Nullable Field field) {
    return new Effect(locks ? Action.CHANGE_UNDER_LOCK : Action.CHANGE, owner, field);
  }
}
