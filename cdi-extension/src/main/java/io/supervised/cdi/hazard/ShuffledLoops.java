package io.supervised.cdi.hazard;

import io.supervised.cdi.hazard.CallGraph.Site;
import io.supervised.cdi.hazard.ValueFlow.Value;
import io.supervised.engine.base.stub.MemberUse.Kind;
import io.supervised.engine.base.stub.MemberUse.Step;
import io.supervised.engine.base.stub.MethodCode;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds the loops of one workflow that take steps in the order of a set or map which each JVM shuffles in its own way. The
 * library fixes the order of a recorded table, unless the constructor of a record copies it. Not thread-safe.
 */
record ShuffledLoops(CallGraph graph, Class<?> workflow, ValueFlow flow, StepSearch operations) {

  /** The methods of the JDK whose result has the order of their first operand. */
  private static final String VIEW =
      "iterator|keySet|entrySet|values|stream|map|filter|toList|copyOf|unmodifiable.*";

  /** One message for each loop. */
  Stream<String> in(List<Site> sites) {
    return sites.stream()
        .filter(site -> site.step().kind() == Kind.CALL)
        .filter(site -> site.name().startsWith("forEach")
            || (site.owner() == Iterator.class && site.name().equals("next")))
        .filter(loop -> areShuffled(ValueFlow.operand(loop, 0), false, new HashSet<>()))
        .filter(this::hasStep)
        .flatMap(loop -> graph.unlessAccepted(
            WorkflowLog.LOG.shuffledLoop(
                CallGraph.describe(loop.in()),
                MethodCode.lineOf(
                    loop.in().getDeclaringClass(),
                    CallGraph.signature(loop.in()),
                    loop.step().index())),
            loop.in()));
  }

  private boolean hasStep(Site loop) {
    int start = loop.step().index();
    int end = loop.name().equals("next")
        ? MethodCode.of(loop.in().getDeclaringClass(), CallGraph.signature(loop.in()))
            .map(code -> code.endOfLoop(start))
            .orElse(start)
        : start;
    return graph
        .sitesIn(loop.in())
        .filter(site -> site.usesMethod() && site.step().kind() != Kind.LAMBDA)
        .filter(site -> start <= site.step().index() && site.step().index() <= end)
        .anyMatch(operations::leads);
  }

  /** The flag says whether the keys are known to be enum constants, whose hash codes differ between JVMs. */
  private boolean areShuffled(Stream<Value> values, boolean ofEnums, Set<Value> seen) {
    List<Value> all = values.toList();
    return !all.isEmpty()
        && all.stream().allMatch(each -> !seen.add(each) || isShuffled(each, ofEnums, seen));
  }

  private boolean isShuffled(Value value, boolean ofEnums, Set<Value> seen) {
    return switch (value.step().kind()) {
      case NEW -> ofEnums && (value.owner() == HashSet.class || value.owner() == HashMap.class);
      case READ, OTHER ->
        CallGraph.fieldOf(value.in(), value.step())
            .filter(field -> isShuffled(field, seen))
            .isPresent();
      // A constructor may get a recorded value, whatever the application has passed.
      case PARAMETER ->
        !(value.in() instanceof Constructor) && areShuffled(flow.sources(value), ofEnums, seen);
      default ->
        flow.producer(value)
            .anyMatch(call -> graph.usesLibrary(call)
                ? makesShuffled(call, ofEnums, seen)
                : areShuffled(flow.sources(value), ofEnums, seen));
    };
  }

  private boolean makesShuffled(Site call, boolean ofEnums, Set<Value> seen) {
    if ((call.owner() == Set.class || call.owner() == Map.class)
        && call.step().kind() == Kind.DIRECT_CALL) {
      return call.name().matches("copyOf|ofEntries")
          || call.step().member().startsWith("of([")
          || (call.name().equals("of") && call.operands() > (call.owner() == Map.class ? 2 : 1));
    } else if (call.name().equals("collect")) {
      return ValueFlow.operand(call, 1)
          .flatMap(flow::producer)
          .anyMatch(collector ->
              collector.name().matches("toUnmodifiable(Set|Map)") || hashesEnums(collector));
    }
    return call.step().owner().startsWith("java/util/")
        && call.owner() != EnumSet.class
        && call.name().matches(VIEW)
        && areShuffled(ValueFlow.operand(call, 0), ofEnums, seen);
  }

  /** Without a factory for its map, which is an additional operand, such a collector fills a {@code HashMap}. */
  private static boolean hashesEnums(Site collector) {
    return collector.owner() == Collectors.class
        && collector.operands()
            <= Map.of("groupingBy", 2, "toMap", 3).getOrDefault(collector.name(), -1)
        && ValueFlow.operand(collector, 0).anyMatch(key -> key.is(Kind.LAMBDA) && returnsEnum(key));
  }

  private static boolean returnsEnum(Value function) {
    String result = function.step().member().replaceAll(".*\\)(L(.*);|.*)", "$2");
    return CallGraph.ownerOf(function.in(), new Step(Kind.OTHER, result, "", 0)).isEnum();
  }

  private boolean isShuffled(Field field, Set<Value> seen) {
    Class<?> owner = field.getDeclaringClass();
    if (!Modifier.isFinal(field.getModifiers())) {
      return false;
    } else if (Modifier.isStatic(field.getModifiers())) {
      // Reading it initializes the class, which the container does anyway only for that of a bean.
      return owner.isAssignableFrom(workflow) && isShuffledConstant(field);
    }
    return (owner.isRecord() || owner.isAssignableFrom(workflow))
        && graph
            .methodsOf(owner)
            .flatMap(graph::sitesIn)
            .filter(site -> site.step().kind() == Kind.WRITE
                && site.owner() == owner
                && site.name().equals(field.getName()))
            .flatMap(write -> ValueFlow.operand(write, 1))
            .filter(assigned -> !seen.contains(assigned))
            .anyMatch(assigned ->
                areShuffled(Stream.of(assigned), hasEnumKeys(field), new HashSet<>(seen)));
  }

  private static boolean isShuffledConstant(Field field) {
    try {
      Object table = field.trySetAccessible() ? field.get(null) : null;
      Set<?> keys = table instanceof Map<?, ?> map
          ? map.keySet()
          : table instanceof Set<?> set ? set : Set.of();
      return table != null
          && keys.size() > 1
          && (table.getClass().getName().startsWith("java.util.ImmutableCollections")
              || (hasEnumKeys(field)
                  && (table.getClass() == HashSet.class || table.getClass() == HashMap.class)));
    } catch (IllegalAccessException closed) {
      return false;
    }
  }

  private static boolean hasEnumKeys(Field field) {
    return field.getGenericType() instanceof ParameterizedType table
        && table.getActualTypeArguments()[0] instanceof Class<?> key
        && key.isEnum();
  }
}
