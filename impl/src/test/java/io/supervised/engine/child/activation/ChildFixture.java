package io.supervised.engine.child.activation;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.ClusterNode;
import io.supervised.Concurrent;
import io.supervised.OutcomeUnknownException;
import io.supervised.StopReason;
import io.supervised.Token;
import io.supervised.engine.child.ChildPlan;
import io.supervised.engine.child.KeptSchedule;
import io.supervised.engine.child.bean.BeanBuilder;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.executor.ChildThreads;
import io.supervised.engine.child.executor.ServerExecutor;
import io.supervised.engine.child.executor.ThreadKind;
import io.supervised.engine.child.mailbox.CallChains;
import io.supervised.engine.child.mailbox.Callee;
import io.supervised.engine.child.mailbox.Delivery;
import io.supervised.engine.child.mailbox.Refusal;
import io.supervised.engine.child.mailbox.StuckCallLimits;
import io.supervised.engine.child.state.PlainWriter;
import io.supervised.engine.child.state.WriteOutcome;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.NoReferences;
import io.supervised.engine.codec.allow.AllowList;
import io.supervised.engine.codec.snapshot.Snapshot;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs one child on real threads, with a list of its events and a latch on which stuck code waits. */
public final class ChildFixture implements PlainListener, PlainWriter, AutoCloseable {

  static final ClusterNode NODE = new ClusterNode("here", new UUID(0, 1));
  static final Token TOKEN = new Token(1, "p", 1, 0);
  static final int MAILBOX = 10;
  static final Duration STOP_TIMEOUT = Duration.ofMillis(1_500);

  public final List<String> events = new CopyOnWriteArrayList<>();
  final CountDownLatch release = new CountDownLatch(1);
  final AtomicBoolean permitted = new AtomicBoolean(true);
  final AtomicBoolean failLoopThreads = new AtomicBoolean();
  public final List<Instant> recordedTicks = new CopyOnWriteArrayList<>();
  public final AtomicBoolean mayTick = new AtomicBoolean(true);
  /** The state that the last activation saved for the next one. */
  volatile Snapshot savedState = Snapshot.NONE;
  /** Completes with whether a written state has reached all members. */
  volatile CompletableFuture<Boolean> replicated = CompletableFuture.completedFuture(true);
  /** Whether calls come from another thread, which needs no blocked thread for its reply. */
  volatile boolean holdsReplies;

  /** The cause with which the last activation ended. */
  public volatile @Nullable Throwable cause;

  private final ScheduledExecutorService timer;
  private final ChildThreads threads;
  final ChildHost host;
  private final ChildPlan plan;

  public ChildFixture(Class<?> type, InstanceFactory factory) {
    this(type, factory, BeanPolicy.DEFAULT);
  }

  ChildFixture(Class<?> type, InstanceFactory factory, BeanPolicy policy) {
    this(type, factory, policy, Optional.empty());
  }

  ChildFixture(
      Class<?> type,
      InstanceFactory factory,
      BeanPolicy policy,
      Optional<ServerExecutor> serverExecutor) {
    this(
        BeanBuilder.from(SupervisedBean.of("bean", type, factory))
            .withPolicy(policy)
            .build(),
        serverExecutor,
        Map.of());
  }

  /**
   * Creates a fixture for a child of a bean.
   *
   * @param ticks the time up to which each cron method has run
   */
  ChildFixture(
      SupervisedBean bean, Optional<ServerExecutor> serverExecutor, Map<String, Instant> ticks) {
    this(
        bean,
        serverExecutor,
        ticks,
        Executors.newSingleThreadScheduledExecutor(),
        Clock.systemUTC());
  }

  /** Creates a fixture whose time is controlled by the test. */
  public ChildFixture(SupervisedBean bean, Map<String, Instant> ticks, ManualScheduler time) {
    this(bean, Optional.empty(), ticks, time, time.withZone(ZoneOffset.UTC));
  }

  private ChildFixture(
      SupervisedBean bean,
      Optional<ServerExecutor> serverExecutor,
      Map<String, Instant> ticks,
      ScheduledExecutorService timer,
      Clock clock) {
    this.timer = timer;
    threads = new ChildThreads(
        "lab-",
        new ThreadKind.Makers(this::thread, this::thread, this::thread),
        serverExecutor,
        ChildFixture.class.getClassLoader(),
        timer);
    host = new ChildHost(MAILBOX, threads, permitted::get, this, clock, codec(bean.type()));

    plan = new ChildPlan(
        "child",
        "",
        3,
        bean,
        0,
        () -> List.of("EUR"),
        STOP_TIMEOUT,
        this,
        () -> ticks,
        false,
        Long.MAX_VALUE,
        -1,
        KeptSchedule.NONE);
  }

  /** The codec for the states of a bean's children, limited to 10,000 bytes. */
  static Codec codec(Class<?> bean) {
    return new Codec(
        AllowList.of(List.of(bean), List.of()),
        List.of(),
        ChildFixture.class.getClassLoader(),
        10_000,
        NoReferences.INSTANCE);
  }

  /** Creates a fixture that passes itself to the constructor of the bean. */
  public static ChildFixture of(Class<?> type, Function<ChildFixture, Object> constructor) {
    return of(type, constructor, BeanPolicy.DEFAULT);
  }

  /** Creates such a fixture on the managed threads of a server. */
  static ChildFixture on(
      ServerExecutor serverExecutor, Class<?> type, Function<ChildFixture, Instance> factory) {
    return of(type, factory, BeanPolicy.DEFAULT, Optional.of(serverExecutor));
  }

  static ChildFixture of(
      Class<?> type, Function<ChildFixture, Object> constructor, BeanPolicy policy) {
    return of(
        type,
        fixture -> instance(constructor.apply(fixture), fixture.events),
        policy,
        Optional.empty());
  }

  /** Creates a fixture that replaces the bean's factory with the given constructor. */
  public static ChildFixture of(SupervisedBean bean, Supplier<Object> constructor) {
    List<ChildFixture> self = new CopyOnWriteArrayList<>();
    SupervisedBean created =
        bean.withFactory(context -> instance(constructor.get(), self.get(0).events));
    self.add(new ChildFixture(created, Optional.empty(), Map.of()));
    return self.get(0);
  }

  private static ChildFixture of(
      Class<?> type,
      Function<ChildFixture, Instance> factory,
      BeanPolicy policy,
      Optional<ServerExecutor> serverExecutor) {
    CompletableFuture<ChildFixture> self = new CompletableFuture<>();
    ChildFixture fixture =
        new ChildFixture(type, context -> factory.apply(self.join()), policy, serverExecutor);
    self.complete(fixture);
    return fixture;
  }

  public void start() {
    host.start(plan, TOKEN, NODE);
  }

  public void stop() {
    stop(TOKEN);
  }

  /** Delivers an event to an observer method of the child. */
  public void dispatchEvent(Method method, Object event) {
    method.setAccessible(true);
    host.dispatchEvent(plan.bean().type(), method, event);
  }

  CompletableFuture<Void> preReplicate() {
    return host.preReplicate("child", TOKEN);
  }

  void stop(Token token) {
    host.stop("child", token, StopReason.RESTART);
  }

  /** Creates a thread. That of a work loop fails to start while {@code failLoopThreads} is set. */
  private Thread thread(String name, Runnable task) {
    Thread created = new Thread(task, name) {
      @Override
      public synchronized void start() {
        if (failLoopThreads.get() && getName().contains("run-")) {
          throw new OutOfMemoryError("made up: unable to create native thread");
        }
        super.start();
      }
    };
    created.setDaemon(true);
    created.setContextClassLoader(ChildFixture.class.getClassLoader());
    return created;
  }

  /** Runs the scan that a node runs periodically. */
  void checkStuckCalls(StuckCallLimits limits) {
    host.checkStuckCalls(limits);
  }

  /** The call chains in which the code of the child runs. */
  CallChains chains() {
    return host.chains();
  }

  /** The time for which a leaving node waits for its children. */
  Duration maxStopTimeout(Duration min) {
    return host.maxStopTimeout(min);
  }

  /** Calls a method without parameters and waits until its outcome is in {@code events}. */
  public void call(String method) {
    long before = completedCalls(method);
    begin(method);
    await().atMost(SOON).until(() -> completedCalls(method) > before);
  }

  private long completedCalls(String method) {
    return events.stream().filter(entry -> entry.startsWith(method + ": ")).count();
  }

  /** Calls a method without parameters and does not wait; its outcome is added to {@code events}. */
  public void begin(String method) {
    try {
      running().calls().enqueue(call(method, plan.bean().type().getDeclaredMethod(method)));
    } catch (NoSuchMethodException misspelt) {
      throw new AssertionError(misspelt);
    }
  }

  public LiveChild running() {
    await().atMost(SOON).untilAsserted(() -> assertThat(host.find("child")).isPresent());
    return host.find("child").orElseThrow();
  }

  public boolean hasUnknownValues() {
    return host.hasUnknownValues("child");
  }

  /** The current receiver of calls to the child. */
  Callee callee() {
    return Objects.requireNonNull(host.callee("child"));
  }

  /** Refuses the waiting calls, as if the child were not restarted. */
  void refuseWaitingCalls() {
    host.refuseWaitingCalls("child");
  }

  /** The activation, even while it is starting. */
  LiveChild activation() {
    return host.find("child", TOKEN).orElseThrow();
  }

  void awaitEvents(String... entries) {
    await().atMost(SOON).untilAsserted(() -> assertThat(events).containsExactly(entries));
  }

  /** A call whose outcome is added to {@code events} as {@code name: result} or {@code name: failure}. */
  public Delivery call(String name, Method method) {
    method.setAccessible(true);
    return new Delivery() {
      @Override
      public boolean acceptsHeldReply() {
        return holdsReplies;
      }

      @Override
      public boolean isConcurrent() {
        return method.isAnnotationPresent(Concurrent.class);
      }

      @Override
      public void perform(Instance instance) {
        try {
          Object result = instance.invoke(method, new Object[0]);
          if (result instanceof CompletionStage<?> stage) {
            var _ = stage.whenComplete((value, thrown) -> events.add(
                name + ": " + (thrown == null ? value : thrown.getClass().getSimpleName())));
          } else {
            events.add(name + ": " + result);
          }
        } catch (OutcomeUnknownException unknown) {
          events.add(name + ": unknown");
        } catch (InvocationTargetException thrown) {
          events.add(name + ": " + thrown.getTargetException().getClass().getSimpleName());
        } catch (IllegalAccessException failed) {
          throw new LinkageError("no call", failed);
        }
      }

      @Override
      public void refuse(Refusal reason) {
        events.add(name + ": " + reason);
      }
    };
  }

  /** A call that runs out of memory for its reply. */
  Delivery outOfMemoryCall() {
    return new Delivery() {
      @Override
      public void perform(Instance instance) {
        throw new OutOfMemoryError("for the answer");
      }

      @Override
      public void refuse(Refusal reason) {
        throw new AssertionError("it is performed");
      }
    };
  }

  public static Instance instance(Object object, List<String> events) {
    return new Instance() {
      @Override
      public @Nullable Object invoke(Method method, @Nullable Object[] arguments)
          throws IllegalAccessException, InvocationTargetException {
        return method.invoke(object, arguments);
      }

      @Override
      public Object target() {
        return object;
      }

      @Override
      public void destroy() {
        events.add("destroyed");
      }
    };
  }

  /** An instance without methods that runs the given action when it is destroyed. */
  static Instance instanceWithDestroy(Runnable end) {
    return new Instance() {
      @Override
      public @Nullable Object invoke(Method method, @Nullable Object[] arguments) {
        throw new IllegalStateException("enough");
      }

      @Override
      public void destroy() {
        end.run();
      }
    };
  }

  /** Waits for the latch and ignores interrupts. */
  void awaitReleaseUninterruptibly() {
    while (true) {
      try {
        release.await();
        return;
      } catch (InterruptedException ignored) {
        // simulates code that ignores interrupts
      }
    }
  }

  @Override
  public void started(LiveChild child) {
    events.add("started");
  }

  @Override
  public CompletionStage<Boolean> tick(LiveChild child, String method, Instant time) {
    if (mayTick.get()) {
      recordedTicks.add(time);
    }
    return CompletableFuture.completedFuture(mayTick.get());
  }

  @Override
  public Snapshot open() {
    return savedState;
  }

  @Override
  public CompletionStage<WriteOutcome> write(Snapshot state, boolean changed) {
    savedState = state;
    events.add("kept");
    return replicated.thenApply(all -> all ? WriteOutcome.REPLICATED : WriteOutcome.LEASE_LOST);
  }

  @Override
  public void ended(LiveChild child, ActivationOutcome ending) {
    cause = ending.cause(); // set before the event, from which tests learn that the child has ended
    String how = switch (ending.exit()) {
      case ASKED -> "ended as asked";
      case NORMAL -> "ended by itself";
      case CRASHED, CRASHED_BY_CALL -> "crashed";
      case NOT_TRIED -> "not tried";
      case RELOADED -> "reloaded";
    };
    events.add(how + (ending.activeMillis() < 0 ? ", never active" : ""));
  }

  @Override
  public void close() {
    release.countDown();
    threads.close();
    timer.shutdownNow();
  }
}
