package io.supervised.cdi.hazard;

import io.supervised.cdi.hazard.CallContract.Operand;
import io.supervised.cdi.hazard.EffectFinder.Call;
import io.supervised.cdi.hazard.ObjectModel.Hook;
import io.supervised.cdi.hazard.ObjectModel.Node;
import io.supervised.cdi.hazard.ObjectModel.Origin;
import io.supervised.cdi.hazard.Route.Action;
import io.supervised.cdi.hazard.Worklist.Cell;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EventObject;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.BaseStream;
import java.util.stream.Collector;

/** Applies a {@link CallContract} to the {@link ObjectModel}. Not thread-safe. */
final class ContractCalls {

  private final EffectFinder finder;
  private final ObjectModel model;
  private final ClassFiles files;

  ContractCalls(EffectFinder finder, ObjectModel model, ClassFiles files) {
    this.finder = finder;
    this.model = model;
    this.files = files;
  }

  /** Returns the possible results. */
  Collection<Node> apply(Call call, Executable method) {
    return new Application(call, files.contractOf(method)).run();
  }

  /** One call. */
  private final class Application {
    private final Call call;
    private final CallContract contract;
    private final boolean ofApi;

    /** All that the method can find in its operands, or get from its callbacks. */
    private final Cell<Node> found;

    private final Set<Hook> functions = new LinkedHashSet<>();
    private final Set<Hook> called = new HashSet<>();
    private final Set<Node> supplied = new LinkedHashSet<>();
    private List<Node> values = List.of();

    Application(Call call, CallContract contract) {
      this.call = call;
      this.contract = contract;
      this.ofApi = CallContract.isOfApi(contract.method().getDeclaringClass());
      this.found = call.frame().cell(List.of(call.at(), contract.method()));
    }

    private List<Node> operand(int at) {
      return model.ofType(call.operands().get(at), contract.operands().get(at).type());
    }

    private boolean isReceiver(int at) {
      return at == 0 && ClassFiles.hasReceiver(contract.method());
    }

    Collection<Node> run() {
      int count = contract.operands().size();
      for (int at = 0; at < count; at++) {
        collect(contract.operands().get(at), operand(at));
      }
      values = found.get();
      for (int at = 0; at < count; at++) {
        for (Node node : operand(at)) {
          callBack(contract.operands().get(at), node, isReceiver(at));
          act(contract.operands().get(at), node);
        }
      }
      for (Node value : values) {
        callBack(new Hook(value, Object.class), false);
        callBack(new Hook(value, Comparable.class), false);
      }
      if (contract.method() instanceof Constructor) {
        operand(0).forEach(created -> created.callbacks.addAll(functions));
      }
      return results();
    }

    private void collect(Operand operand, List<Node> nodes) {
      if (ofApi || operand.type() == Class.class) {
        found.add(model.unknown);
      } else if (operand.element()) {
        found.addAll(nodes);
      } else {
        nodes.stream()
            .filter(node -> node.origin != Origin.FUNCTION)
            .filter(node ->
                holds(operand, node) && (node.origin == Origin.RESULT || !operand.isFunction()))
            .forEach(node -> found.addAll(model.elementsOf(node)));
      }
    }

    private boolean holds(Operand operand, Node node) {
      return operand.isContainer()
          || EventObject.class.isAssignableFrom(operand.type())
          || call.at().owner().isArray()
          || node.origin == Origin.CREATED
          || node.origin == Origin.RESULT;
    }

    private void callBack(Operand operand, Node node, boolean receiver) {
      if (operand.element()) {
        callBack(new Hook(node, operand.type()), false);
        return;
      }
      for (Hook retained : node.callbacks.get()) {
        functions.add(retained);
        callBack(retained, false);
      }
      if (receiver
          && contract.method() instanceof Constructor
          && contract.operands().size() == 1) {
        return; // it has nothing to pass to an overriding method
      } else if (receiver) {
        finder.classesOf(node).forEach(type -> callBack(new Hook(node, type), operand.isChanged()));
      } else {
        callBack(new Hook(node, operand.type()), operand.isChanged());
      }
      if (operand.isFunction()) {
        functions.add(new Hook(node, operand.type()));
        callBack(new Hook(node, operand.type()), false);
        return;
      }
      for (Class<?> type : operand.elementTypes()) {
        for (Node element : model.ofType(model.elementsOf(node), type)) {
          callBack(new Hook(element, type), false);
          if (CallContract.binds(type)) {
            found.addAll(model.elementsOf(element));
          }
        }
      }
    }

    /** Runs the methods of the application that the JDK may call on an object, with all that it has found. */
    private void callBack(Hook callback, boolean changes) {
      Node target = callback.target();
      if (!mayRunOtherCode(callback) || !called.add(callback)) {
        return;
      }
      for (Executable method : files.overridableIn(callback.type())) {
        if (changes || !isCommandOfContainer(method)) {
          List<Collection<Node>> operands = new ArrayList<>(List.of(List.of(target)));
          for (Class<?> type : method.getParameterTypes()) {
            operands.add(
                type.isAnnotationPresent(FunctionalInterface.class) ? List.of(sink(type)) : values);
          }
          Collection<Node> results = finder.callBack(call.with(operands), callback.type(), method);
          results.forEach(result -> take(result, method, changes));
        }
      }
    }

    /** A function with which the JDK receives values from a callback, as from a spliterator. */
    private Node sink(Class<?> type) {
      Node sink = model.node(Origin.RESULT, found, type);
      found.addAll(model.elementsOf(sink));
      return sink;
    }

    private boolean mayRunOtherCode(Hook callback) {
      Node target = callback.target();
      boolean bound = CallContract.binds(callback.type());
      return switch (target.origin) {
        case RESULT -> false;
        case UNKNOWN -> !bound;
        case ARGUMENT -> !bound || finder.classesOf(target).findAny().isPresent();
        case CREATED, EXISTING, FUNCTION ->
          callback.type().isAssignableFrom(target.type)
              && finder.classesOf(target).findAny().isPresent();
      };
    }

    private boolean isCommandOfContainer(Executable method) {
      Class<?> owner = method.getDeclaringClass();
      return (ObjectKinds.isContainer(owner) || Iterator.class.isAssignableFrom(owner))
          && files.contractOf(method).operands().get(0).isChanged();
    }

    /** Uses the result of a callback. */
    private void take(Node result, Executable method, boolean changes) {
      Class<?> type = CallContract.returnTypeOf(method);
      if (!files.contractOf(method).returnsElement() && type != Object.class) {
        // It is an iterator or a view of the application's own container.
        found.addAll(model.elementsOf(result));
        model.act(result, Action.ADVANCE, Object.class);
        callBack(new Hook(result, type), changes);
        if (changes) {
          model.change(result, type, values, call.locks());
        }
        supplied.add(result);
        return;
      }
      found.add(result);
      if (contract.flattens()) {
        found.addAll(model.elementsOf(result));
      }
      if (contract.result() == Collector.class && method.getDeclaringClass() == Supplier.class) {
        supplied.add(result);
      }
    }

    private void act(Operand operand, Node node) {
      if (operand.isFunction() && node.origin == Origin.RESULT) {
        model.fill(node, values);
      }
      for (Action action : operand.actions()) {
        if (action == Action.CHANGE) {
          model.change(
              node, operand.type(), holds(operand, node) ? values : List.of(), call.locks());
        } else if (action == Action.REORDER) {
          // A map under a lock belongs to all threads, and so does its order.
          if (!call.locks()) {
            model.act(node, action, Map.class);
          }
        } else {
          model.act(node, action, operand.type());
        }
      }
    }

    private Collection<Node> results() {
      Class<?> type = contract.result();
      if (ObjectKinds.isPlainValue(type)) {
        return List.of();
      } else if (contract.returnsElement() && !BaseStream.class.isAssignableFrom(type)) {
        return model.ofType(values, type);
      }
      Node result = model.node(Origin.RESULT, call.at(), type);
      model.fill(result, values);
      if (contract.retainsFunctions()) {
        result.callbacks.addAll(functions);
      }
      boolean stream = BaseStream.class.isAssignableFrom(type);
      List<Node> sources = contract.view() && !stream && !ofApi ? sources() : List.of();
      result.sources.addAll(sources);
      if (type == Collector.class) {
        result.sources.addAll(supplied);
      }
      contract.innerResult().ifPresent(inner -> addInner(result, inner, sources));
      Set<Node> results = new LinkedHashSet<>(List.of(result));
      if (type == Object.class) {
        // A clone shares the values of its fields with its original.
        if (contract.method().getDeclaringClass() == Object.class
            && !call.at().owner().isArray()) {
          results.addAll(operand(0));
        }
        results.addAll(values);
      } else if (Throwable.class.isAssignableFrom(type)) {
        results.addAll(model.exceptions.get());
      }
      if (ofApi || !ObjectKinds.isOfJdk(type)) {
        results.add(model.unknown);
      }
      return Collections.unmodifiableCollection(results);
    }

    /** The operands that the result can be a view of. */
    private List<Node> sources() {
      List<Node> sources = new ArrayList<>(supplied);
      for (int at = 0; at < contract.operands().size(); at++) {
        Operand operand = contract.operands().get(at);
        if (isReceiver(at) || operand.isChanged() || operand.type().isArray()) {
          sources.addAll(operand(at));
        }
      }
      return sources;
    }

    /** An entry writes through to its map, and a collector fills the groups that it makes. */
    private void addInner(Node result, Class<?> type, List<Node> sources) {
      boolean entry = type == Map.Entry.class;
      Node inner = model.node(Origin.RESULT, result, entry ? type : Object.class);
      model.fill(result, List.of(inner));
      model.fill(inner, values);
      if (entry) {
        inner.sources.addAll(sources);
      } else {
        model.fill(inner, List.of(inner));
        result.sources.add(inner);
      }
    }
  }
}
