package io.supervised.cdi.server;

import io.supervised.cdi.log.ExtensionLog;
import io.supervised.engine.base.failure.Unchecked;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs code in the contexts that an application expects: with its JNDI names, and outside any foreign transaction. If the server has
 * Jakarta Concurrency, they are captured from the thread that starts the node; otherwise nothing is changed. In an EAR, each module has its own.
 */
public final class ApplicationContexts implements Executor {

  private static final long POLL_MILLIS = 100;

  private volatile @Nullable Executor contextual;
  private volatile BooleanSupplier startEnded = () -> true;
  private volatile EarContexts ear = new EarContexts(List.of(), List.of());

  /** Set while the node runs before the application has started, if the server would then block calls of session beans. */
  private volatile @Nullable Executor partOfStart;

  /** Whether the contexts were captured before the server announced the application. */
  private volatile boolean provisional;

  /** Payara starts the lib folder of an EAR with contexts that belong to no component. */
  private volatile boolean ofComponent;

  @SuppressWarnings("ThreadLocalUsage") // containers in one JVM must not share it
  private final ThreadLocal<@Nullable Boolean> applied = new ThreadLocal<>();

  /**
   * Finds the modules, if this thread deploys an EAR.
   *
   * @param handlers need their modules too, but have no part in the choice of the main one
   * @param refusals gets an error for each module whose settings or resources would be ignored
   */
  public void findModules(
      ClassLoader application,
      Collection<Class<?>> supervised,
      Collection<Class<?>> handlers,
      Consumer<Throwable> refusals) {
    List<Class<?>> beans = Stream.concat(supervised.stream(), handlers.stream()).toList();
    Optional<List<EarModule>> listed;
    Throwable failure = null;
    try {
      listed = EarModule.allOf(application, beans, refusals);
      useModules(listed.orElse(List.of()), supervised);
    } catch (RuntimeException | LinkageError otherRelease) {
      ServerLog.LOG.debug("The server does not list the modules of the application", otherRelease);
      listed = Optional.empty();
      failure = otherRelease;
    }
    List<EarModule> modules = listed.orElseGet(() -> HiddenModules.of(beans));
    if (listed.isEmpty() && modules.size() > 1) {
      refusals.accept(
          ServerLog.LOG.modulesUnknown(modules.stream().map(EarModule::name).toList(), failure));
    }
    ModuleSettings.ignored(application, modules)
        .forEach((module, keys) -> refusals.accept(ServerLog.LOG.settingsIgnored(module, keys)));
  }

  void useModules(List<EarModule> modules, Collection<Class<?>> supervised) {
    modules.forEach(
        module -> module.enter(() -> {})); // an unknown release fails here, and not in a child
    ear = new EarContexts(modules, supervised);
    List<String> ofLibraries = supervised.stream()
        .filter(bean -> ear.ownerOf(bean).isEmpty())
        .map(Class::getName)
        .sorted()
        .toList();
    if (modules.size() > 1 && !ofLibraries.isEmpty()) {
      ServerLog.LOG.librariesRunIn(ear.main().orElseThrow().module().name(), ofLibraries);
    }
  }

  public boolean isEar() {
    return ear.main().isPresent();
  }

  /** Whether only the start of this library shows that all {@code @Startup} beans have ended: WildFly starts modules in parallel. */
  public boolean announcesLibraryAfterSessionBeans(ClassLoader application) {
    return isEar() && WildFlyServices.isServerOf(application);
  }

  /** Captures the contexts that exist before the server announces the application, unless they are known. */
  public synchronized void captureEarly() {
    if (contextual == null) {
      contextual = ofThisThread().orElse(null);
      provisional = true;
    }
    ear.modules().forEach(ModuleContexts::captureEarly);
  }

  /** Called before the node starts, which may precede the start of some modules. */
  public void prepareModules() {
    for (ModuleContexts module : ear.modules()) {
      module.bindEarly();
      module.captureEarly();
    }
  }

  /** Called once the node has stopped, or has failed to start. */
  public void release() {
    ear.modules().forEach(ModuleContexts::release);
  }

  /** Called when the server announces the archive of a bean, with the payload of that event. */
  public void announce(Class<?> bean, Object event) {
    ear.ownerOf(bean).ifPresent(module -> module.announce(event));
  }

  /** Waits until the module of a bean is ready, for as long as the condition holds. */
  public void awaitModule(Class<?> bean, BooleanSupplier mayWait) throws InterruptedException {
    Optional<ModuleContexts> owner = ear.ownerOf(bean);
    while (!(startEnded.getAsBoolean() && owner.map(ModuleContexts::isReady).orElse(true))
        && mayWait.getAsBoolean()) {
      TimeUnit.MILLISECONDS.sleep(POLL_MILLIS); // no event marks the binding of a name
    }
  }

  /** Until {@link #leaveStart}, work in these contexts may call session beans while a {@code @Startup} bean waits for it. */
  public void joinStart(ClassLoader application) {
    try {
      if (WildFlyServices.isServerOf(application)) {
        partOfStart = new WildFlyDeployment(application).asPartOfStart();
      }
    } catch (RuntimeException | LinkageError otherRelease) {
      // Few children need it, and a call that times out for lack of it is reported.
      ServerLog.LOG.debug("Children cannot call session beans during the start", otherRelease);
    }
  }

  public void leaveStart() {
    partOfStart = null;
  }

  /**
   * Captures the contexts of the current thread, which must belong to the application, unless they are known. Called before the application's
   * own observers: all copies would share the state that these leave in the contexts.
   */
  public synchronized void capture() {
    if (contextual == null || provisional || (!ofComponent && ServerContexts.hasComponent())) {
      contextual = ofThisThread().orElse(contextual);
      ofComponent = contextual != null && ServerContexts.hasComponent();
      provisional = false;
      if (contextual != null) {
        startEnded = ServerContexts.endOfStart();
      }
    }
  }

  static Optional<Executor> ofThisThread() {
    try {
      return ServerContexts.ofThisThread();
    } catch (LinkageError noConcurrency) {
      ExtensionLog.LOG.trace("thread contexts are not propagated", noConcurrency);
      return Optional.empty();
    }
  }

  public boolean areCaptured() {
    return contextual != null || ear.main().map(ModuleContexts::captured).isPresent();
  }

  /** Whether the current thread runs work of the node, rather than a request of a user. */
  public boolean areApplied() {
    return applied.get() != null;
  }

  /** Wraps a task that inherits these contexts on another thread, so that {@link #areApplied} is true there. */
  Runnable inherited(Runnable task) {
    return () -> {
      Boolean outer = applied.get();
      applied.set(true);
      try {
        task.run();
      } finally {
        applied.set(outer);
      }
    };
  }

  /**
   * Returns an executor that runs tasks on its caller's thread, with the JNDI names and the class loader of the EAR's module that the
   * current thread is in. It leaves transactions and users alone, and runs a task even if the server refuses the module.
   */
  public Executor currentModule() {
    EarModule module = ear.ofThisThread().orElse(null);
    if (module == null) {
      return Runnable::run;
    }
    return task -> {
      AtomicBoolean begun = new AtomicBoolean();
      try {
        module.enter(() -> {
          begun.set(true);
          task.run();
        });
      } catch (RuntimeException failed) {
        if (begun.get()) {
          throw failed;
        }
        ExtensionLog.LOG.debug("the server refuses the application's contexts", failed);
        task.run();
      }
    };
  }

  /** Runs a task on this thread. */
  @Override
  public void execute(Runnable task) {
    execute(ApplicationContexts.class, task);
  }

  /** Runs a task on this thread, in the module of a bean. */
  public void execute(Class<?> bean, Runnable task) {
    Unchecked.call(() -> in(bean, Executors.callable(task)));
  }

  public <V extends @Nullable Object> V in(Callable<V> work) throws Exception {
    return in(ApplicationContexts.class, work);
  }

  /** Runs work on this thread, in the module of a bean. */
  public <V extends @Nullable Object> V in(Class<?> bean, Callable<V> work) throws Exception {
    Executor starting = partOfStart;
    if (contextual == null && starting == null && !isEar()) {
      Boolean outer = applied.get();
      applied.set(true);
      try {
        return work.call();
      } finally {
        applied.set(outer);
      }
    }
    Attempt<V> attempt = new Attempt<>(work);
    Runnable task = inherited(starting == null ? attempt : () -> starting.execute(attempt));
    ModuleContexts module = isEar() ? ear.ownerOf(bean).or(ear::main).orElseThrow() : null;
    Runnable inModule = module == null ? task : () -> module.module().enter(task);
    Executor own = module == null ? null : module.captured();
    Executor shared = contextual;
    try {
      if (own != null) {
        own.execute(task);
      } else if (shared != null) {
        shared.execute(inModule);
      }
    } catch (RuntimeException notRunning) {
      // a server may refuse its contexts while it deploys or undeploys an application
      if (attempt.begun) {
        throw notRunning;
      }
      ExtensionLog.LOG.debug("the server refuses the application's contexts", notRunning);
    }
    if (!attempt.begun) {
      inModule.run();
    }
    return attempt.outcome();
  }

  /** Carries the outcome of work out of an executor, which returns none. */
  private static final class Attempt<V extends @Nullable Object> implements Runnable {

    private final Callable<V> work;
    private boolean begun;
    private @Nullable V result;
    private @Nullable Throwable failure;

    Attempt(Callable<V> work) {
      this.work = work;
    }

    @Override
    public void run() {
      begun = true;
      try {
        result = work.call();
      } catch (Exception | Error failed) {
        failure = failed;
      }
    }

    @SuppressWarnings("NullAway") // the result is null only where V is
    V outcome() throws Exception {
      if (failure instanceof Error error) {
        throw error;
      }
      if (failure instanceof Exception exception) {
        throw exception;
      }
      return result;
    }
  }
}
