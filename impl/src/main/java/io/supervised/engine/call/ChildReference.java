package io.supervised.engine.call;

import io.supervised.Child;
import io.supervised.SerializationException;
import io.supervised.engine.base.stub.AsyncTypes;
import io.supervised.engine.base.stub.RecordedCall;
import io.supervised.engine.base.stub.RecordedQuery;
import io.supervised.engine.base.stub.Recorder;
import io.supervised.engine.base.stub.StubClass;
import io.supervised.engine.base.stub.StubHandler;
import io.supervised.engine.call.SerializedChild.Form;
import io.supervised.engine.call.frame.CallHeaders;
import io.supervised.engine.call.log.CallLog;
import io.supervised.engine.child.ledger.CallIdentity;
import io.supervised.engine.child.ledger.LedgerLog;
import io.supervised.engine.child.ledger.Receivers;
import io.supervised.engine.child.ledger.Route;
import java.io.Serializable;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Flow;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * A reference to a child by name and type. It looks up the router for each call, so it can be created before the node
 * starts.
 */
@SuppressWarnings("serial") // writeReplace substitutes a serial form
public final class ChildReference<T> implements Child<T>, Route.Receiver, Serializable {

  private final StubClass<T> type;
  private final String name;
  private final String localName;
  private final RouterProvider routers;
  private final @Nullable Duration within;
  private final CallHeaders headers;

  private volatile @Nullable Receivers receivers;

  private interface Step<V extends @Nullable Object> {
    V run() throws Throwable;
  }

  /** Supplies the router for calls. */
  @FunctionalInterface
  public interface RouterProvider {

    /** Returns the router; throws a {@link io.supervised.NotExecutedException} if the node is not running. */
    CallRouter routerFor(String child);

    /**
     * Returns the router for one call, and may wait for a starting node until the call's deadline.
     *
     * @param method null if the receiver chooses it
     * @param within null for the deadline of the method or the configuration
     */
    default CallRouter routerFor(
        String child, Class<?> type, @Nullable Method method, @Nullable Duration within) {
      return routerFor(child);
    }

    /** Returns the service that follows the results of a child; throws if the node is not running. */
    default ChangingResult.Source resultsOf(String child) {
      throw new UnsupportedOperationException("follows no results");
    }
  }

  public ChildReference(StubClass<T> type, String name, RouterProvider routers) {
    this(type, name, name, routers);
  }

  /**
   * Creates a reference to a child whose supervisor has its own namespace.
   *
   * @param name the cluster-wide name
   * @param localName the name within that supervisor
   */
  public ChildReference(StubClass<T> type, String name, String localName, RouterProvider routers) {
    this(type, name, localName, routers, null, CallHeaders.NONE);
  }

  private ChildReference(
      StubClass<T> type,
      String name,
      String localName,
      RouterProvider routers,
      @Nullable Duration within,
      CallHeaders headers) {
    this.headers = headers;
    this.type = type;
    this.name = name;
    this.localName = localName;
    this.routers = routers;
    this.within = within;
  }

  @Override
  public String name() {
    return localName;
  }

  @Override
  public String fullName() {
    return name;
  }

  /** Whether this reference uses the given provider, and so belongs to its supervisor. */
  @SuppressWarnings("ReferenceEquality")
  public boolean isFrom(RouterProvider provider) {
    return routers == provider;
  }

  @Override
  public Class<T> type() {
    return type.type();
  }

  /**
   * The deadline for a serialized form; null for the default. Throws if that form would lose a key or
   * {@link #existingOnly()}.
   */
  @Nullable
  Duration deadline() {
    if (headers.identity() != null) {
      throw new SerializationException(
          LedgerLog.LOG.keyedReference(name), Child.class.getName(), "");
    } else if (!headers.mayCreate()) {
      throw new SerializationException(CallLog.LOG.existingOnly(name), type().getName(), "");
    }
    return within;
  }

  /** The deadline of the calls of a proxy; null for the default. */
  static @Nullable Duration deadlineOf(StubHandler handler) {
    return handler instanceof ChildReference<?>.ProxyHandler proxied ? proxied.deadline() : null;
  }

  @Override
  @SuppressWarnings({"unchecked", "NullAway"}) // R is the called method's result, which may be null
  public <R extends @Nullable Object, X extends Exception> R call(Call<? super T, R, X> call)
      throws X {
    RecordedQuery query = Recorder.recordQuery(type, call);
    RecordedCall recorded = query.call();
    CallRouter router = router(recorded.method());
    Object result = unchecked(
        () -> !query.ignoresResult() && router.plan(type(), recorded.method()).returnsStage()
            ? router.invoke(name, type(), recorded.method(), recorded.args(), within)
            : router.call(name, type(), recorded.method(), recorded.args(), within));
    return (R) (query.ignoresResult() ? query.ownValue() : result);
  }

  /**
   * As {@link #call}, for the engine's own functions, which return the stage of their call unchanged. Checking that
   * would walk the stack.
   */
  @SuppressWarnings("unchecked") // R is the called method's result
  public <R> CompletionStage<R> request(Function<? super T, CompletionStage<R>> call) {
    RecordedCall recorded = Recorder.record(type, stub -> {
      var _ = call.apply(stub);
    });
    return (CompletionStage<R>) router(recorded.method())
        .callAsync(name, type(), recorded.method(), recorded.args(), within);
  }

  @Override
  public <X extends Exception> void run(Command<? super T, X> call) throws X {
    RecordedCall recorded = Recorder.record(type, call::on);
    Object _ = unchecked(() ->
        router(recorded.method()).call(name, type(), recorded.method(), recorded.args(), within));
  }

  @Override
  @SuppressWarnings("unchecked") // R is the called method's result
  public <R extends @Nullable Object> CompletionStage<R> callAsync(Call<? super T, R, ?> call) {
    RecordedQuery query = unchecked(() -> Recorder.recordQuery(type, call));
    RecordedCall recorded = query.call();
    CallRouter router = router(recorded.method());
    CallPlan plan = router.plan(type(), recorded.method());
    UnaryOperator<@Nullable Object> mapping =
        value -> query.ignoresResult() ? query.ownValue() : value;
    CompletableFuture<@Nullable Object> result = router.callAsync(
        router.request(name, plan, recorded.args(), within), type(), recorded.method(), mapping);
    if (!query.ignoresResult() && plan.returnsStage()) {
      // The result is the stage itself, or a Uni of this one call.
      return CompletableFuture.completedStage(
          (R) AsyncTypes.asResultOf(recorded.method(), () -> result));
    }
    return (CompletionStage<R>) result;
  }

  @Override
  @SuppressWarnings("unchecked") // the result is always null
  public CompletionStage<Void> runAsync(Command<? super T, ?> call) {
    RecordedCall recorded = unchecked(() -> Recorder.record(type, call::on));
    Method method = recorded.method();
    CallRouter router = router(method);
    UnaryOperator<@Nullable Object> dropping = value -> null;
    CompletionStage<?> ended = router.callAsync(
        router.request(name, router.plan(type(), method), recorded.args(), within),
        type(),
        method,
        dropping);
    return (CompletionStage<Void>) ended;
  }

  @Override
  public void cast(Command<? super T, ?> call) {
    RecordedCall recorded = unchecked(() -> Recorder.record(type, call::on));
    cast(router(recorded.method()), recorded.method(), recorded.args());
  }

  @Override
  @SuppressWarnings("ConstantValue") // callers may not check nulls
  public void send(@Nullable Object message) {
    if (message == null) {
      throw LedgerLog.LOG.noMessage();
    }
    CallRouter router = router(null);
    cast(router, receivers(router).find(message), new Object[] {message});
  }

  @Override
  @SuppressWarnings("unchecked") // R is the called method's result
  public <R extends @Nullable Object> CompletionStage<R> await(
      Call<? super T, R, ?> read, Predicate<? super R> condition, Duration timeout) {
    return (CompletionStage<R>) watched(read)
        .await(
            (Predicate<@Nullable Object>) Objects.requireNonNull(condition, "condition"), timeout);
  }

  @Override
  @SuppressWarnings("unchecked") // R is the called method's result
  public <R> Flow.Publisher<R> watch(Call<? super T, R, ?> read) {
    return (Flow.Publisher<R>) watched(read);
  }

  private ChangingResult watched(Call<? super T, ?, ?> read) {
    RecordedQuery query = unchecked(() -> Recorder.recordQuery(type, read));
    CallRouter router = router(query.call().method());
    return routers.resultsOf(name).follow(router, name, type(), query, within);
  }

  private Receivers receivers(CallRouter router) {
    Receivers known = receivers;
    if (known == null) {
      known = Receivers.of(
          type(), type.methods(), method -> router.plan(type(), method).receives());
      receivers = known; // a concurrent thread computes the same value
    }
    return known;
  }

  /** Propagates anything that a lambda or a method of the application throws, unwrapped. */
  private static <V extends @Nullable Object> V unchecked(Step<V> step) {
    try {
      return step.run();
    } catch (Throwable thrown) {
      throw ChildReference.<RuntimeException>asDeclared(thrown);
    }
  }

  @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"}) // rethrown unchanged
  private static <X extends Throwable> X asDeclared(Throwable thrown) throws X {
    throw (X) thrown;
  }

  @Override
  public T proxy() {
    return type.create(new ProxyHandler());
  }

  @Override
  public ChildReference<T> within(Duration deadline) {
    if (deadline.isNegative() || deadline.isZero()) {
      throw CallLog.LOG.deadlineNotPositive(deadline);
    }
    return new ChildReference<>(type, name, localName, routers, deadline, headers);
  }

  @Override
  public Child<T> withIdempotencyKey(String idempotencyKey) {
    return with(headers.withIdentity(CallIdentity.Keyed.of(idempotencyKey)));
  }

  /** Returns a reference whose calls fail if the child does not exist, instead of starting it on demand. */
  public Child<T> existingOnly() {
    return with(headers.existingOnly());
  }

  private Child<T> with(CallHeaders others) {
    return new ChildReference<>(type, name, localName, routers, within, others);
  }

  private void cast(CallRouter router, Method method, @Nullable Object[] arguments) {
    router.cast(router.request(name, router.plan(type(), method), arguments, within), type());
  }

  private CallRouter router(@Nullable Method method) {
    CallRouter router = routers.routerFor(name, type(), method, within);
    return Objects.equals(headers, CallHeaders.NONE) ? router : router.with(headers);
  }

  @Override
  public Route.ToChild routeFor(Object message) {
    if (headers.identity() != null) {
      throw LedgerLog.LOG.invalidReceiver(toString());
    }
    CallRouter router = router(null);
    var _ = receivers(router).find(message);
    return router.routeTo(name, type());
  }

  /** Returns the serial form of a child's stub. */
  public static Object serialForm(String child, Class<?> stubbed) {
    return new SerializedChild(child, stubbed, null, Form.PROXY);
  }

  private Object writeReplace() {
    return new SerializedChild(name, type(), deadline(), Form.CHILD);
  }

  @Override
  @SuppressWarnings("ReferenceEquality")
  public boolean equals(@Nullable Object other) {
    return other instanceof ChildReference<?> reference
        && name.equals(reference.name)
        && routers == reference.routers
        && type.type() == reference.type.type()
        && Objects.equals(within, reference.within)
        && headers.equals(reference.headers);
  }

  @Override
  public int hashCode() {
    return name.hashCode();
  }

  @Override
  public String toString() {
    return "child '" + name + "'";
  }

  /** Routes the calls on the proxy to the child. */
  @SuppressWarnings("serial") // writeReplace substitutes a serial form
  private final class ProxyHandler implements StubHandler, Serializable {

    private @Nullable Duration deadline() {
      return ChildReference.this.deadline();
    }

    @Override
    public @Nullable Object invoke(Method method, @Nullable Object[] arguments) throws Throwable {

      return router(method).invoke(name, type(), method, arguments, within);
    }

    @Override
    public String describe() {
      return name;
    }

    @Override
    public String child() {
      return name;
    }

    @Override
    public Object serialForm(Class<?> stubbed) {
      return new SerializedChild(name, stubbed, deadline(), Form.PROXY);
    }

    private Object writeReplace() {
      return new SerializedChild(name, type(), deadline(), Form.HANDLER);
    }
  }
}
