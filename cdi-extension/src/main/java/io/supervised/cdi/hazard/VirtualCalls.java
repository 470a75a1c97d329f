package io.supervised.cdi.hazard;

import io.supervised.cdi.hazard.ClassFiles.Instruction;
import io.supervised.cdi.hazard.EffectFinder.Call;
import io.supervised.cdi.hazard.ObjectModel.Node;
import io.supervised.cdi.hazard.ObjectModel.Origin;
import io.supervised.cdi.hazard.Route.Action;
import io.supervised.engine.base.stub.Declarations;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.inject.Instance;
import jakarta.interceptor.InvocationContext;
import java.lang.reflect.Executable;
import java.lang.reflect.Modifier;
import java.lang.reflect.Parameter;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Selects the code that a call can run, from what the {@link ObjectModel} knows of its receiver. Not thread-safe. */
final class VirtualCalls {

  private final EffectFinder finder;
  private final ObjectModel model;
  private final ClassFiles files;
  private final ExistingObjects existing;
  private final @Nullable ChildChanges child;

  VirtualCalls(
      EffectFinder finder,
      ObjectModel model,
      ClassFiles files,
      ExistingObjects existing,
      @Nullable ChildChanges child) {
    this.finder = finder;
    this.model = model;
    this.files = files;
    this.existing = existing;
    this.child = child;
  }

  /**
   * Runs a method on the one node of the first operand, and returns the possible results.
   *
   * @param byJdk whether the JDK makes the call, whose contract then covers the JDK's own code
   */
  Collection<Node> dispatch(Call call, Class<?> owner, Executable named, boolean byJdk) {
    Node receiver = call.operands().get(0).iterator().next();
    Dispatch dispatch = new Dispatch(call, receiver, owner, named, byJdk);
    switch (receiver.origin) {
      case CREATED, EXISTING, FUNCTION -> dispatch.to(receiver.type);
      case ARGUMENT -> {
        if (child == null) {
          model.classesOf(receiver).forEach(dispatch::to);
        } else {
          dispatch.toUnknown();
        }
      }
      case RESULT -> dispatch.toContract();
      case UNKNOWN -> dispatch.toUnknown();
    }
    return dispatch.results;
  }

  /** One call. */
  private final class Dispatch {
    private final Call call;
    private final Node receiver;
    private final Class<?> owner;
    private final Executable named;
    private final boolean byJdk;
    private final Set<Node> results = new LinkedHashSet<>();

    Dispatch(Call call, Node receiver, Class<?> owner, Executable named, boolean byJdk) {
      this.call = call;
      this.receiver = receiver;
      this.owner = owner;
      this.named = named;
      this.byJdk = byJdk;
    }

    void to(Class<?> type) {
      if (!owner.isAssignableFrom(type) && !type.isArray()) {
        return;
      } else if (type == InvocationContext.class) {
        toContext();
      } else if (type == Instance.class) {
        toLookup();
      } else if (receiver.origin == Origin.ARGUMENT && ObjectKinds.isManaged(type)) {
        toBean(type);
      } else if (ObjectKinds.isOfJdk(type) && receiver.origin != Origin.FUNCTION) {
        toJdk();
      } else if (receiver.origin != Origin.CREATED
          && !finder.isOwn(type)
          && hasOnlyContract(type)) {
        toLibraryObject(type);
      } else {
        Executable body = files.select(type, named);
        if (receiver.origin == Origin.FUNCTION && Modifier.isAbstract(body.getModifiers())) {
          results.addAll(finder.callFunction(call, receiver));
        } else if (body.getDeclaringClass().isHidden()) {
          toLambda(type);
        } else if (!(byJdk && CallContract.covers(body.getDeclaringClass()))) {
          boolean inherited = CallContract.covers(body.getDeclaringClass());
          results.addAll(finder.run(call, inherited ? declaration().orElse(body) : body, receiver));
        }
      }
    }

    /** Those of an interceptor are the arguments in an array, or no arguments at all. */
    private void toContext() {
      Node array = model.node(Origin.RESULT, receiver, Object[].class);
      model.fill(array, model.elementsOf(receiver));
      results.add(CallContract.returnTypeOf(named).isArray() ? array : model.unknown);
    }

    /** An injected {@link Instance} is a container of beans. Its handles lead to unknown objects. */
    private void toLookup() {
      if (CallContract.covers(named.getDeclaringClass())) {
        results.addAll(finder.run(call.on(beansAs(List.class)), named, receiver));
        return;
      }
      switch (named.getName()) {
        case "select" -> results.add(receiver);
        case "get" -> results.addAll(model.elementsOf(receiver));
        case "stream" -> results.add(beansAs(Stream.class));
        default -> results.add(model.unknown);
      }
    }

    private Node beansAs(Class<?> container) {
      Node view = model.node(Origin.RESULT, receiver, container);
      model.fill(view, model.elementsOf(receiver));
      return view;
    }

    /** The fields of these are a library's own affair. */
    private boolean hasOnlyContract(Class<?> type) {
      return !type.isHidden()
          && receiver.origin != Origin.FUNCTION
          && ((ObjectKinds.isResource(type) && !(child == null && DataClasses.contains(type)))
              || CallContract.covers(type)
              || (ObjectKinds.isContainer(type) && declaration().isPresent()));
    }

    private void toLibraryObject(Class<?> type) {
      if (declaration().isPresent()) {
        toContract();
      } else if (!byJdk) {
        files.contractOf(named).operands().get(0).actions().stream()
            .filter(action -> action != Action.CHANGE && action != Action.CHANGE_OPAQUE)
            .forEach(action -> model.act(receiver, action, type));
        changeUnseen(type);
        results.addAll(finder.cannotFollow(call.on(model.unknown), named));
      }
    }

    private void changeUnseen(Class<?> type) {
      if (child == null) {
        model.act(receiver, Action.CHANGE_OPAQUE, type);
      }
    }

    /** The method with a contract that the named one is or overrides. */
    private Optional<Executable> declaration() {
      return CallContract.covers(named.getDeclaringClass())
          ? Optional.of(named)
          : Stream.concat(Declarations.typesOf(owner).stream(), Stream.of(Object.class))
              .filter(CallContract::covers)
              .flatMap(type -> files.declaredBy(type).values().stream())
              .filter(each -> each.getName().equals(named.getName())
                  && ClassFiles.hasReceiver(each)
                  && Arrays.equals(each.getParameterTypes(), named.getParameterTypes()))
              .findFirst();
    }

    void toContract() {
      if (!byJdk) {
        results.addAll(finder.run(call, declaration().orElse(named), receiver));
      }
    }

    /** A function that the JDK has composed hides the functions within it. */
    private void toJdk() {
      if (receiver.origin == Origin.ARGUMENT && isAbstractFunction()) {
        toUnknownCode();
      } else {
        toContract();
      }
    }

    private boolean isAbstractFunction() {
      return Modifier.isAbstract(named.getModifiers())
          && named.getDeclaringClass().isAnnotationPresent(FunctionalInterface.class)
          && !CallContract.binds(named.getDeclaringClass());
    }

    private void toLambda(Class<?> type) {
      List<Instruction> candidates = files.candidatesFor(type);
      List<Collection<Node>> captured = ObjectKinds.fieldsOf(type).stream()
          .<Collection<Node>>map(
              field -> model.ofType(model.read(receiver, field), field.getType()))
          .toList();
      candidates.forEach(lambda ->
          results.addAll(finder.callFunction(call, finder.function(lambda, receiver, captured))));
      if (candidates.isEmpty()) {
        toUnknownCode();
      }
    }

    /** A stub copies its arguments. A proxy leads to the bean of which it is a subclass. */
    private void toBean(Class<?> type) {
      if (Proxy.isProxyClass(type)) {
        changeUnseen(type);
      }
      Class<?> bean = type;
      while (bean.getSuperclass() != null
          && (bean.isSynthetic() || bean.getName().contains("$$"))) {
        bean = bean.getSuperclass();
      }
      if (Proxy.isProxyClass(type)
          || bean == Object.class
          || (bean != type && existing.isStub(bean))) {
        results.addAll(dispatch(call.on(model.unknown), owner, named, byJdk));
      } else {
        results.addAll(dispatch(call.on(model.existing(bean)), owner, named, byJdk));
      }
    }

    void toUnknown() {
      Optional<List<Class<?>>> classes =
          ObjectKinds.isOfJdk(owner) ? Optional.empty() : existing.classesOf(owner);
      if (existing.isStub(owner)) {
        results.add(model.unknown);
        if (child != null) {
          Stream.concat(Stream.of(owner), existing.beansOf(owner).stream())
              .forEach(this::toExisting);
        }
      } else if (CallContract.binds(owner)) {
        toContract();
      } else if (owner == Event.class) {
        toObservers();
      } else if (classes.isPresent()) {
        classes.get().forEach(this::toKnown);
      } else if (declaration()
              .filter(method -> CallContract.binds(method.getDeclaringClass()))
              .isPresent()
          && (byJdk || !finder.isOwn(named.getDeclaringClass()))) {
        toContract();
      } else if (!byJdk || Modifier.isAbstract(named.getModifiers())) {
        // The code that is known can still reach the arguments on another way.
        if (finder.isOwn(owner)) {
          toKnown(owner);
          existing.beansOf(owner).forEach(this::toExisting);
        }
        toUnknownCode();
      }
    }

    private void toKnown(Class<?> type) {
      runBody(type, receiver);
    }

    private void toExisting(Class<?> type) {
      runBody(type, model.existing(type));
    }

    private void runBody(Class<?> type, Node instance) {
      Executable body = files.select(type, named);
      if (!Modifier.isAbstract(body.getModifiers())
          && !(byJdk && CallContract.covers(body.getDeclaringClass()))) {
        results.addAll(finder.run(call.on(instance), body, instance));
      }
    }

    private void toUnknownCode() {
      results.addAll(finder.cannotFollow(call, byJdk ? null : named));
      if (Modifier.isAbstract(named.getModifiers())
          && finder.isOwn(call.at().host)
          && (finder.isOwn(owner) || isAbstractFunction())) {
        model.expose(model.published(), false);
      }
    }

    private void toObservers() {
      Optional.ofNullable(child).ifPresent(changes -> changes.calls(named, call.inQuery()));
      results.add(model.unknown);
      if (named.getParameterCount() == 0 || named.getParameterTypes()[0] != Object.class) {
        return;
      }
      for (Map.Entry<Class<?>, Executable> observer : existing.observers()) {
        Executable method = observer.getValue();
        Node bean = model.existing(observer.getKey());
        List<Collection<Node>> operands = new ArrayList<>();
        if (ClassFiles.hasReceiver(method)) {
          operands.add(List.of(bean));
        }
        boolean matches = false;
        for (Parameter parameter : method.getParameters()) {
          List<Node> events = ExistingObjects.isEvent(parameter)
              ? model.ofType(call.operands().get(1), parameter.getType())
              : List.of();
          matches |= !events.isEmpty();
          operands.add(events.isEmpty() ? List.of(model.unknown) : events);
        }
        if (matches && (finder.isOwn(observer.getKey()) || !observesAnything(method))) {
          var _ = finder.run(call.with(operands), method, bean);
        }
      }
    }

    private static boolean observesAnything(Executable method) {
      return Stream.of(method.getParameters())
          .anyMatch(each -> ExistingObjects.isEvent(each) && each.getType() == Object.class);
    }
  }
}
