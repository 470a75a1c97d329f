package io.supervised.cdi.hazard;

import io.supervised.Stateful;
import io.supervised.cdi.hazard.CallGraph.Site;
import io.supervised.cdi.hazard.ValueFlow.Value;
import io.supervised.engine.base.stub.MemberUse.Kind;
import jakarta.interceptor.InvocationContext;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Tells an instance from a stub or proxy, by the origins of a site's receiver. An unknown receiver is neither. */
record ReceiverTracer(CallGraph graph, ValueFlow flow, Collection<Class<?>> supervised) {

  /** Whether the receiver is always {@code this} of some method, or an object that the application has created. */
  boolean isInstance(Site site) {
    Set<Value> origins = CallGraph.closure(flow.argument(site, 0), this::sources);
    return !origins.isEmpty()
        && origins.stream()
            .allMatch(each -> isInstance(each) || sources(each).findAny().isPresent());
  }

  /** Whether the receiver can come from the API, from an injection or from a caller that can pass a stub. */
  boolean mayBeStub(Site site) {
    return CallGraph.<Value>closure(
            Stream.concat(flow.argument(site, 0), flow.suppliers(site, 0)),
            each -> each.isThis()
                ? Stream.empty()
                : Stream.concat(sources(each), flow.ingredients(each)))
        .stream()
        .anyMatch(each ->
            flow.producer(each).anyMatch(StubBypasses::obtainsStub) || isSuppliedChild(each));
  }

  private static boolean isInstance(Value value) {
    return value.isThis()
        || value.is(Kind.NEW)
        || value.owner() == InvocationContext.class
        || (value.is(Kind.PARAMETER)
            && value.in().getName().equals("restore")
            && Stateful.class.isAssignableFrom(value.in().getDeclaringClass()));
  }

  private Stream<Value> sources(Value value) {
    if (isInstance(value) || (value.is(Kind.PARAMETER) && isCalledFromOutside(value.in()))) {
      return Stream.empty();
    }
    // A child that returns itself gives its caller a stub.
    return Stream.concat(
        flow.sources(value),
        flow.producer(value)
            .filter(call -> graph.target(call).filter(this::isCalledFromOutside).isPresent())
            .flatMap(call -> ValueFlow.operand(call, 0)));
  }

  private boolean isCalledFromOutside(Executable method) {
    return CallGraph.isOverridable(method)
        && supervised.stream().anyMatch(method.getDeclaringClass()::isAssignableFrom);
  }

  /** Whether no inspected code provides a field or parameter, and its type names a supervised bean. */
  private boolean isSuppliedChild(Value value) {
    Executable in = value.in();
    Optional<Type> type = Optional.empty();
    if (value.is(Kind.READ)) {
      type = CallGraph.fieldOf(in, value.step()).map(Field::getGenericType);
    } else if (value.is(Kind.PARAMETER)
        && !isInstance(value)
        && (isCalledFromOutside(in) || flow.callersOf(in).isEmpty())) {
      type = Optional.of(
          in.getParameters()[value.step().index() - (Modifier.isStatic(in.getModifiers()) ? 0 : 1)]
              .getParameterizedType());
    }
    return sources(value).findAny().isEmpty()
        && type.stream()
            .flatMap(each -> Stream.of(each.getTypeName().split("[<>, \\[]+")))
            .anyMatch(name -> supervised.stream().map(Class::getName).anyMatch(name::equals));
  }
}
