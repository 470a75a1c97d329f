package io.supervised.cdi.hazard;

import io.supervised.cdi.hazard.CallGraph.Site;
import io.supervised.engine.base.stub.MemberUse.Kind;
import io.supervised.engine.base.stub.MemberUse.Step;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Traces values backwards through some sites of an application. It ignores the order of statements, and so finds more
 * origins than a run has. Not thread-safe.
 */
final class ValueFlow {

  private final CallGraph graph;
  private final List<Site> sites;
  private final Map<String, List<Site>> byMember;
  private final Map<String, List<Site>> returns;

  /** The calls of libraries and interfaces, by the origins of their receivers. Null until it is needed. */
  private @Nullable Map<Object, List<Site>> byReceiver;

  /** A parameter of a method, or the result of one of its instructions. */
  record Value(Executable in, Step step) {

    Value(Site site) {
      this(site.in(), site.step());
    }

    boolean is(Kind kind) {
      return step.kind() == kind;
    }

    boolean isThis() {
      return is(Kind.PARAMETER) && step.index() == 0 && !Modifier.isStatic(in.getModifiers());
    }

    Class<?> owner() {
      return CallGraph.ownerOf(in, step);
    }
  }

  ValueFlow(CallGraph graph, List<Site> sites) {
    this.graph = graph;
    this.sites = sites;
    this.byMember =
        sites.stream().collect(Collectors.groupingBy(site -> site.step().member()));
    this.returns = sites.stream()
        .filter(site -> site.step().kind() == Kind.RETURN)
        .collect(Collectors.groupingBy(site -> CallGraph.signature(site.in())));
  }

  /** Empty for an operand that a lambda does not capture. */
  static Stream<Value> operand(Site site, int index) {
    return index < site.operands()
        ? site.use().operands().get(index).stream().map(step -> new Value(site.in(), step))
        : Stream.empty();
  }

  static Stream<Value> operandsFrom(Site site, int first) {
    return IntStream.range(first, site.operands()).boxed().flatMap(index -> operand(site, index));
  }

  /** The instruction of a value, if that uses a member. */
  Stream<Site> producer(Value value) {
    return graph.sitesIn(value.in()).filter(site -> site.step().equals(value.step()));
  }

  List<Site> callersOf(Executable method) {
    return byMember.getOrDefault(CallGraph.signature(method), List.of()).stream()
        .filter(site -> mayRun(site, method))
        .toList();
  }

  private boolean mayRun(Site site, Executable method) {
    return (CallGraph.isOverridable(method)
            && site.owner().isAssignableFrom(method.getDeclaringClass()))
        || graph.target(site).filter(method::equals).isPresent();
  }

  /** The sites that get the result of another one in its method. */
  Stream<Site> takersOf(Site site) {
    return graph
        .sitesIn(site.in())
        .filter(other ->
            other.use().operands().stream().anyMatch(origins -> origins.contains(site.step())));
  }

  /** As {@link #operand}, with what the application passes when it invokes a lambda. */
  Stream<Value> argument(Site site, int index) {
    return index < site.operands()
        ? operand(site, index)
        : callsOn(new Value(site)).flatMap(call -> operand(call, index - site.operands() + 1));
  }

  /** The containers and streams whose elements a library may pass to a lambda as that operand. */
  Stream<Value> suppliers(Site site, int index) {
    return index < site.operands() || site.step().kind() != Kind.LAMBDA
        ? Stream.empty()
        : takersOf(site).filter(graph::usesLibrary).flatMap(taker -> operand(taker, 0));
  }

  /** What the application's own code passes, assigns or returns as a value. */
  Stream<Value> sources(Value value) {
    return value.is(Kind.PARAMETER)
        ? callersOf(value.in()).stream()
            .flatMap(caller -> argument(caller, value.step().index()))
        : directSources(value);
  }

  private Stream<Value> directSources(Value value) {
    return switch (value.step().kind()) {
      case PARAMETER ->
        callersOf(value.in()).stream()
            .flatMap(caller -> operand(caller, value.step().index()));
      case READ ->
        byMember.getOrDefault(value.step().member(), List.of()).stream()
            .filter(site ->
                site.step().kind() == Kind.WRITE && site.owner().isAssignableFrom(value.owner()))
            .flatMap(write -> operand(write, 1));
      case CALL, DIRECT_CALL ->
        producer(value)
            .flatMap(call ->
                call.name().startsWith("requireNonNull") ? operand(call, 0) : resultsOf(call));
      default -> Stream.empty();
    };
  }

  private Stream<Value> resultsOf(Site call) {
    return returns.getOrDefault(call.step().member(), List.of()).stream()
        .filter(end -> mayRun(call, end.in()))
        .flatMap(end -> operand(end, 0));
  }

  /** What a library may have made a value of, or has put into it. For a lambda, these are its results. */
  Stream<Value> ingredients(Value value) {
    if (value.is(Kind.LAMBDA)) {
      return producer(value)
          .flatMap(
              lambda -> graph.usesLibrary(lambda) ? operandsFrom(lambda, 0) : resultsOf(lambda));
    }
    Stream<Value> added = callsOn(value)
        .filter(graph::usesLibrary)
        .filter(call -> call.name().matches("<init>|(add|put|set|offer|push|compute|merge).*"))
        .flatMap(call -> Stream.concat(operandsFrom(call, 1), suppliers(call, 1)));
    return Stream.concat(
        added,
        value.is(Kind.PARAMETER)
            ? suppliersOf(value)
            : producer(value).filter(graph::usesLibrary).flatMap(call -> operandsFrom(call, 0)));
  }

  /** The {@link #suppliers} of a parameter. */
  private Stream<Value> suppliersOf(Value parameter) {
    return callersOf(parameter.in()).stream()
        .flatMap(caller -> suppliers(caller, parameter.step().index()));
  }

  private Stream<Site> callsOn(Value receiver) {
    Map<Object, List<Site>> index = byReceiver;
    if (index == null) {
      index = new HashMap<>();
      for (Site site : sites) {
        boolean passesValue = site.operands() > 1 || site.step().kind() == Kind.LAMBDA;
        if (passesValue && (graph.usesLibrary(site) || site.owner().isInterface())) {
          for (Value origin : CallGraph.closure(operand(site, 0), this::directSources)) {
            index
                .computeIfAbsent(identityOf(origin), first -> new ArrayList<>())
                .add(site);
          }
        }
      }
      byReceiver = index;
    }
    return index.getOrDefault(identityOf(receiver), List.of()).stream();
  }

  /** All reads of one field count as one value, so that an object can pass through a {@code ThreadLocal} or a map there. */
  private static Object identityOf(Value value) {
    boolean readsField =
        value.is(Kind.READ) || (value.is(Kind.OTHER) && !value.step().member().isEmpty());
    return readsField ? List.of(value.step().owner(), value.step().member()) : value;
  }
}
