package io.supervised.cdi.hazard;

import io.supervised.cdi.hazard.ClassFiles.Instruction;
import io.supervised.cdi.hazard.ExistingObjects.Wrapper;
import io.supervised.cdi.hazard.ObjectModel.Node;
import io.supervised.cdi.hazard.ObjectModel.Origin;
import io.supervised.cdi.hazard.Route.Action;
import io.supervised.cdi.hazard.Route.Sighting;
import io.supervised.cdi.hazard.Worklist.Cell;
import io.supervised.engine.base.stub.MemberUse;
import io.supervised.engine.base.stub.MemberUse.Kind;
import io.supervised.engine.base.stub.MemberUse.Step;
import jakarta.enterprise.inject.Instance;
import jakarta.interceptor.InvocationContext;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Follows the arguments of one method forwards through all code that they can reach, in the application and in its
 * libraries. A call of the JDK has a {@link CallContract}. Whatever reaches any other code is exposed, so an object
 * without an effect is proved to be untouched. Not thread-safe.
 */
final class EffectFinder {

  /** Beyond either of these, an analysis gives up and exposes all arguments. */
  private static final int MAX_INSTRUCTIONS = 400_000;

  private static final int MAX_SIGHTINGS = 600;

  /** The calls into libraries beyond these expose their operands. */
  private static final int MAX_LIBRARY_FRAMES = 400;

  private static final int MAX_LIBRARY_DEPTH = 8;

  /** The methods of a library's service are followed only as far as a setter needs. */
  private static final int MAX_SERVICE_DEPTH = 2;

  private final ClassFiles files;
  private final ExistingObjects existing;
  private final ApplicationClasses application;
  private final Set<Sighting> sightings;
  private final Worklist work = new Worklist();
  private final ObjectModel model;
  private final ContractCalls contracts;
  private final VirtualCalls virtuals;
  private final Map<List<Object>, Frame> frames = new HashMap<>();
  private final Map<Node, Frame> functions = new HashMap<>();
  private final List<Node> parameters = new ArrayList<>();
  private int libraryFrames;
  private int instructions;

  /** Null unless the question is what the method of a child changes, which includes the children that it calls. */
  private final @Nullable ChildChanges child;

  /** One instruction in one frame, with the possible values of its operands. */
  record Call(Frame frame, Instruction at, List<Collection<Node>> operands) {

    Call with(List<Collection<Node>> others) {
      return new Call(frame, at, others);
    }

    Call on(Node receiver) {
      List<Collection<Node>> others = new ArrayList<>(operands);
      others.set(0, List.of(receiver));
      return with(others);
    }

    boolean locks() {
      return at.locks || frame.mode.locked();
    }

    boolean inQuery() {
      return frame.mode.inQuery();
    }
  }

  /**
   * The circumstances in which a method runs.
   *
   * @param inQuery whether it runs within a method of a library that {@link ChildChanges} takes for a query
   * @param locked whether it is code of a library that was called in a method which takes a lock
   */
  private record Mode(boolean inQuery, boolean locked) {

    static final Mode PLAIN = new Mode(false, false);
  }

  /** The runs of a method on one receiver or from one call, or the runs of a function. */
  final class Frame implements Runnable {

    /** Null for a function, whose only instruction takes the parameters as its operands. */
    private final @Nullable Executable method;

    private final List<Instruction> code;

    private final Mode mode;
    private final Map<Object, Cell<Node>> cells = new HashMap<>();
    private final Cell<Node> result = work.cell();
    private boolean started;

    /** The number of a library's methods between the application's code and this one, including itself. */
    private final int depth;

    private Frame(@Nullable Executable method, List<Instruction> code, Mode mode, int depth) {
      this.depth = depth;
      this.method = method;
      this.code = code;
      this.mode = mode;
    }

    /** The key of a parameter is its number, and that of an instruction's result is its step. */
    Cell<Node> cell(Object key) {
      return cells.computeIfAbsent(key, first -> work.cell());
    }

    private Frame start() {
      if (!started) {
        started = true;
        work.add(this);
      }
      return this;
    }

    @Override
    public void run() {
      if (hasGivenUp()) {
        return;
      }
      instructions += code.size();
      for (Instruction at : code) {
        if (method == null) {
          result.addAll(runFunction(this, at));
        } else {
          List<Collection<Node>> operands = at.use.operands().stream()
              .map(origins -> valuesOf(this, at, origins))
              .toList();
          cell(at.step).addAll(execute(new Call(this, at, operands)));
        }
      }
    }
  }

  EffectFinder(
      ClassFiles files,
      ExistingObjects existing,
      ApplicationClasses application,
      Set<Sighting> sightings,
      @Nullable ChildChanges child) {
    this.files = files;
    this.existing = existing;
    this.application = application;
    this.sightings = Set.copyOf(sightings);
    this.child = child;
    this.model = new ObjectModel(work, sightings);
    this.contracts = new ContractCalls(this, model, files);
    this.virtuals = new VirtualCalls(this, model, files, existing, child);
  }

  /** Examines a method of a bean, together with the application's interceptors and decorators. To be called once. */
  MethodEffects find(Method method) {
    IntStream.rangeClosed(1, method.getParameterCount())
        .forEach(at -> parameters.add(model.root(at)));
    List<Class<?>> beans = existing.beansOf(method.getDeclaringClass());
    for (Class<?> bean : beans.isEmpty() ? List.of(method.getDeclaringClass()) : beans) {
      begin(bean, method);
    }
    work.add(this::callExposedFunctions);
    work.run();
    if (hasGivenUp()) {
      model.exposeOnly(parameters);
      Optional.ofNullable(child).ifPresent(ChildChanges::mayAct);
    }
    List<Route> routes = model.finish();
    if (child != null) {
      routes.forEach(child::sees);
    }
    return new MethodEffects(parameters.stream().map(Node::route).toList(), sightings);
  }

  private boolean hasGivenUp() {
    return instructions > MAX_INSTRUCTIONS || sightings.size() > MAX_SIGHTINGS;
  }

  private void begin(Class<?> bean, Method method) {
    List<Collection<Node>> arguments =
        parameters.stream().<Collection<Node>>map(List::of).toList();
    work.add(() -> {
      runOn(bean, method, arguments);
      runAround(method, arguments);
    });
  }

  /** Runs a method that the container calls on an instance of a class. */
  private void runOn(Class<?> type, Executable method, List<Collection<Node>> arguments) {
    List<Collection<Node>> operands = new ArrayList<>(arguments);
    if (ClassFiles.hasReceiver(method)) {
      operands.add(0, List.of(model.existing(type)));
    }
    if (enter(method, type, Mode.PLAIN, 0, operands).isEmpty()) {
      arguments.forEach(nodes -> model.expose(nodes, false));
      Optional.ofNullable(child).ifPresent(ChildChanges::mayAct);
    }
  }

  /** Runs the application's interceptors and decorators of a method, if that belongs to a bean. */
  private void runAround(Executable method, List<Collection<Node>> arguments) {
    if (child != null) {
      return;
    }
    for (Wrapper wrapper : existing.wrappersOf(method)) {
      if (!isOwn(wrapper.type())) {
        continue;
      }
      if (wrapper.decorates()) {
        runOn(wrapper.type(), wrapper.method(), arguments);
      } else {
        Node context = model.node(Origin.CREATED, method, InvocationContext.class);
        arguments.forEach(nodes -> model.fill(context, nodes));
        runOn(wrapper.type(), wrapper.method(), List.of(List.of(context)));
      }
    }
  }

  /** Other code reaches what a lambda has captured only by calling it. */
  private void callExposedFunctions() {
    for (Node function : model.exposedFunctions.get()) {
      Collection<Node> any = model.elementsOf(model.unknown);
      Frame frame = frameOf(function);
      int captured = frame.code.get(0).use.operands().size();
      IntStream.range(captured, operandsOfFunction(frame.code.get(0)))
          .forEach(at -> frame.cell(at).addAll(any));
      model.expose(frame.start().result.get(), false);
    }
  }

  boolean isOwn(Class<?> type) {
    return application.contains(type);
  }

  // ---- values

  private Collection<Node> valuesOf(Frame frame, Instruction at, Set<Step> origins) {
    Set<Node> values = new LinkedHashSet<>();
    if (origins.isEmpty()) { // a caught exception
      values.addAll(model.exceptions.get());
      values.add(model.unknown);
    }
    for (Step origin : origins) {
      if (origin.kind() == Kind.PARAMETER) {
        values.addAll(frame.cell(origin.index()).get());
      } else if (origin.kind() == Kind.NEW) {
        created(frame, at.host, origin).ifPresent(values::add);
      } else if (origin.kind() == Kind.OTHER && !origin.member().isEmpty()) {
        values.addAll(read(at.host, origin, List.of(model.unknown)));
      } else {
        values.addAll(frame.cell(origin).get());
      }
    }
    return values;
  }

  /** Empty for null. */
  private Optional<Node> created(Frame frame, Class<?> host, Step step) {
    Object place = List.of(frame.code.get(0), step);
    if (!step.owner().isEmpty()) {
      return Optional.of(created(place, files.typeOf(host, step)));
    } else if (step.member().isEmpty()) {
      return Optional.empty();
    }
    Node array = created(place, Object[].class);
    if (step.member().equals(MemberUse.ARRAYS)) {
      model.fill(array, List.of(array));
    }
    return Optional.of(array);
  }

  private Node created(Object place, Class<?> type) {
    Node node = model.node(Origin.CREATED, place, type);
    if (Throwable.class.isAssignableFrom(type)) {
      model.exceptions.add(node);
    }
    return node;
  }

  private Collection<Node> read(Class<?> host, Step step, Collection<Node> owners) {
    Field field = files.fieldOf(host, step).orElse(null);
    if (field == null) {
      model.expose(owners, false);
      return List.of(model.unknown);
    } else if (ObjectKinds.isPlainValue(field.getType())) {
      return List.of();
    }
    Set<Node> values = new LinkedHashSet<>();
    for (Node owner : model.ofType(owners, field.getDeclaringClass())) {
      values.addAll(model.read(owner, field));
      if (owner.isOutside() || (child != null && owner.origin == Origin.ARGUMENT)) {
        values.addAll(existingIn(field));
      }
    }
    return model.ofType(values, field.getType());
  }

  private List<Node> existingIn(Field field) {
    List<Node> nodes = new ArrayList<>();
    existing.valuesOf(field).ifPresent(values -> {
      values.classes().forEach(type -> nodes.add(model.existing(type)));
      for (Instruction lambda : values.lambdas()) {
        nodes.add(function(
            lambda,
            field,
            lambda.use.operands().stream()
                .<Collection<Node>>map(captured -> List.of(model.unknown))
                .toList()));
      }
    });
    if (child != null && !Modifier.isStatic(field.getModifiers())) {
      nodes.add(model.root(field));
    } else if (nodes.isEmpty()) {
      nodes.add(
          existing.lookedUpBy(field).map(beans -> lookup(field, beans)).orElse(model.unknown));
    }
    return nodes;
  }

  private Node lookup(Field field, List<Class<?>> beans) {
    Node lookup = model.node(Origin.CREATED, field, Instance.class);
    model.fill(lookup, beans.stream().map(model::existing).toList());
    return lookup;
  }

  private void write(Call call, Collection<Node> owners, Collection<Node> values) {
    Field field = files.fieldOf(call.at().host, call.at().step).orElse(null);
    if (field == null) {
      exposeAll(call);
      return;
    }
    List<Node> stored = model.ofType(values, field.getType());
    boolean ofInstance = !Modifier.isStatic(field.getModifiers());
    for (Node owner : model.ofType(owners, field.getDeclaringClass())) {
      model.write(owner, field, stored, call.locks());
      if (owner.origin == Origin.UNKNOWN && ofInstance && child == null) {
        // A bean may have got the same object from the caller.
        parameters.forEach(argument -> model.write(argument, field, List.of(), call.locks()));
      }
      if (child != null && ofInstance && call.frame().method instanceof Method) {
        child.assigns(field, owner.origin == Origin.CREATED, call.inQuery());
      }
    }
  }

  // ---- instructions

  private Collection<Node> execute(Call call) {
    Instruction at = call.at();
    List<Collection<Node>> operands = call.operands();
    switch (at.step.kind()) {
      case READ -> {
        return read(at.host, at.step, operands.get(0));
      }
      case LAMBDA -> {
        return List.of(function(at, at, operands));
      }
      case CALL, DIRECT_CALL -> {
        return at.step.owner().isEmpty()
            ? accessArray(call)
            : invoke(call, at.step.kind() == Kind.CALL);
      }
      case WRITE -> write(call, operands.get(0), operands.get(1));
      case RETURN -> call.frame().result.addAll(operands.get(0));
      default -> {
        if (at.step.member().isEmpty()) {
          callDynamically(call);
        } else {
          write(call, List.of(model.unknown), operands.get(0));
        }
      }
    }
    return List.of();
  }

  private Collection<Node> accessArray(Call call) {
    Set<Node> elements = new LinkedHashSet<>();
    for (Node array : call.operands().get(0)) {
      if (call.at().step.member().equals("get")) {
        elements.addAll(model.elementsOf(array));
      } else if (call.operands().size() == 3) {
        model.change(array, Object[].class, call.operands().get(2), call.locks());
      }
    }
    return elements;
  }

  /** A concatenation, a switch or a method of a record does no more than {@code Objects.hashCode} could. */
  private void callDynamically(Call call) {
    Set<Node> values = new LinkedHashSet<>();
    call.operands().forEach(values::addAll);
    Class<?> host = call.at().host;
    if (host.isRecord()) {
      for (Node record : model.ofType(values, host)) {
        ObjectKinds.fieldsOf(host)
            .forEach(
                field -> values.addAll(model.ofType(model.read(record, field), field.getType())));
      }
    }
    var _ = contracts.apply(
        call.with(List.of(values)),
        files.resolve(Objects.class, "hashCode(Ljava/lang/Object;)I").orElseThrow());
  }

  // ---- functions

  Node function(Instruction lambda, Object key, List<Collection<Node>> captured) {
    Class<?> type = lambda.function();
    Node function = model.node(Origin.FUNCTION, List.of(lambda, key), type);
    Frame frame = functions.computeIfAbsent(
        function, first -> new Frame(null, List.of(lambda), Mode.PLAIN, 0));
    IntStream.range(0, captured.size()).forEach(at -> frame.cell(at).addAll(captured.get(at)));
    return function;
  }

  private Frame frameOf(Node function) {
    return Optional.ofNullable(functions.get(function)).orElseThrow();
  }

  private int operandsOfFunction(Instruction lambda) {
    return files
        .resolve(lambda.owner(), lambda.step.member())
        .map(body -> body.getParameterCount()
            + (body instanceof Method && ClassFiles.hasReceiver(body) ? 1 : 0))
        .orElse(lambda.use.operands().size());
  }

  Collection<Node> callFunction(Call call, Node function) {
    Frame frame = frameOf(function);
    int captured = frame.code.get(0).use.operands().size();
    for (int at = 1; at < call.operands().size(); at++) {
      frame.cell(captured + at - 1).addAll(call.operands().get(at));
    }
    if (files
        .resolve(frame.code.get(0).owner(), frame.code.get(0).step.member())
        .isEmpty()) {
      exposeAll(call);
    }
    return frame.start().result.get();
  }

  private Collection<Node> runFunction(Frame frame, Instruction lambda) {
    List<Collection<Node>> operands = new ArrayList<>();
    IntStream.range(0, operandsOfFunction(lambda))
        .forEach(at -> operands.add(frame.cell(at).get()));
    if (!lambda.step.member().startsWith("<init>")) {
      return invoke(new Call(frame, lambda, operands), true);
    }
    List<Node> created = List.of(created(lambda, lambda.owner()));
    operands.add(0, created);
    var _ = invoke(new Call(frame, lambda, operands), false);
    return created;
  }

  // ---- calls

  private Collection<Node> invoke(Call call, boolean virtual) {
    Class<?> owner = call.at().owner();
    Executable named = files.resolve(owner, call.at().step.member()).orElse(null);
    if (named == null) {
      return cannotFollow(call, null);
    } else if (child != null && child.skips(owner)) {
      return List.of(model.unknown);
    }
    Set<Node> results = new LinkedHashSet<>();
    if (!ClassFiles.hasReceiver(named)
        || (CallContract.covers(owner) && (!virtual || Modifier.isFinal(owner.getModifiers())))) {
      results.addAll(run(call, named, call.at()));
    } else {
      boolean fixed =
          !virtual || !CallGraph.isOverridable(named) || Modifier.isFinal(named.getModifiers());
      for (Node receiver : model.ofType(call.operands().get(0), owner)) {
        results.addAll(
            fixed
                ? run(call.on(receiver), named, receiver)
                : virtuals.dispatch(call.on(receiver), owner, named, false));
      }
    }
    return model.ofType(results, CallContract.returnTypeOf(named));
  }

  /** Runs what a method of a type that the JDK knows is on the first operand, unless that is the JDK's own code. */
  Collection<Node> callBack(Call call, Class<?> type, Executable method) {
    return model.ofType(
        virtuals.dispatch(call, type, method, true), CallContract.returnTypeOf(method));
  }

  /** The classes outside the JDK whose methods can run on these objects. */
  Stream<Class<?>> classesOf(Node node) {
    Stream<Class<?>> classes = switch (node.origin) {
      case ARGUMENT -> model.classesOf(node).stream();
      case CREATED, EXISTING, FUNCTION -> Stream.of(node.type);
      case RESULT, UNKNOWN -> Stream.empty();
    };
    return classes.filter(type -> node.origin == Origin.FUNCTION || !ObjectKinds.isOfJdk(type));
  }

  /** Runs a method whose code is certain. Its runs with the same context share a frame. */
  Collection<Node> run(Call call, Executable method, Object context) {
    Class<?> type = method.getDeclaringClass();
    if (CallContract.covers(type)) {
      Optional.ofNullable(child).ifPresent(changes -> changes.calls(method, call.inQuery()));
      return contracts.apply(call, method);
    } else if (child == null && isIrrelevant(call, method)) {
      return List.of(model.unknown);
    }
    if (context instanceof Node receiver
        && receiver.isOutside()
        && ClassFiles.hasReceiver(method)) {
      runAround(method, call.operands().subList(1, call.operands().size()));
    }
    boolean inQuery =
        child != null && (call.inQuery() || (!isOwn(type) && ChildChanges.isQuery(method)));
    boolean bridge = method instanceof Method named && named.isBridge();
    int depth = isOwn(type) ? 0 : call.frame().depth + (bridge ? 0 : 1);
    if (depth == 1 && ClassFiles.hasReceiver(method) && ObjectKinds.advancesCursor(method)) {
      call.operands().get(0).forEach(node -> model.act(node, Action.DRAW, type));
    }
    Mode mode = new Mode(inQuery, !isOwn(type) && call.locks());
    return enter(method, context, mode, depth, call.operands())
        .orElseGet(() -> cannotFollow(call, method));
  }

  /** Code that cannot reach the arguments matters only for the classes of its result. */
  private boolean isIrrelevant(Call call, Executable method) {
    return (!isOwn(method.getDeclaringClass())
            || ObjectKinds.isPlainValue(CallContract.returnTypeOf(method)))
        && call.operands().stream().flatMap(Collection::stream).allMatch(Node::isOutside)
        && model.published().isEmpty();
  }

  /** Returns the results; empty if the code cannot be followed. */
  private Optional<Collection<Node>> enter(
      Executable method, Object context, Mode mode, int depth, List<Collection<Node>> operands) {
    List<Object> key = List.of(method, context, mode);
    Frame frame = frames.get(key);
    if (frame == null) {
      List<Instruction> code =
          depth == 0 || mayEnterLibrary(method, depth) ? files.codeOf(method).orElse(null) : null;
      if (code == null) {
        return Optional.empty();
      }
      libraryFrames += depth > 0 ? 1 : 0;
      frame = new Frame(method, code, mode, depth).start();
      frames.put(key, frame);
    }
    for (int at = 0; at < operands.size(); at++) {
      frame.cell(at).addAll(model.ofType(operands.get(at), typeOfOperand(method, at)));
    }
    return Optional.of(frame.result.get());
  }

  private boolean mayEnterLibrary(Executable method, int depth) {
    Class<?> type = method.getDeclaringClass();
    boolean service =
        ObjectKinds.isService(type) && !ObjectKinds.isManaged(type) && !DataClasses.contains(type);
    return libraryFrames < MAX_LIBRARY_FRAMES
        && depth <= (service ? MAX_SERVICE_DEPTH : MAX_LIBRARY_DEPTH);
  }

  private static Class<?> typeOfOperand(Executable method, int at) {
    int parameter = ClassFiles.hasReceiver(method) ? at - 1 : at;
    return parameter < 0 ? Object.class : method.getParameterTypes()[parameter];
  }

  /** The method is null if nothing is known about it. */
  Collection<Node> cannotFollow(Call call, @Nullable Executable method) {
    if (method == null) {
      exposeAll(call);
    } else {
      for (int at = 0; at < call.operands().size(); at++) {
        List<Node> nodes = model.ofType(call.operands().get(at), typeOfOperand(method, at));
        model.expose(nodes, call.locks());
        nodes.forEach(node -> model.act(node, Action.ADVANCE, Object.class));
      }
      // An interface of the application counts only by its known implementations.
      if (child != null
          && !(isOwn(method.getDeclaringClass()) && CallGraph.isOverridable(method))) {
        child.calls(method, call.inQuery());
      }
    }
    return model.elementsOf(model.unknown);
  }

  private void exposeAll(Call call) {
    call.operands().forEach(nodes -> model.expose(nodes, call.locks()));
  }
}
