package io.supervised.cdi.context;

import io.supervised.CallerIdentity;
import io.supervised.cdi.config.ContextOptions;
import io.supervised.cdi.definition.LibraryBeans;
import io.supervised.cdi.server.ApplicationContexts;
import io.supervised.cdi.server.RequestContexts;
import io.supervised.cdi.transaction.AbandonedTransactions;
import io.supervised.cdi.transaction.CommitGuard;
import io.supervised.engine.base.failure.Unchecked;
import io.supervised.engine.base.thread.Lazy;
import io.supervised.engine.base.thread.TaskLocal;
import io.supervised.engine.call.ContextPropagation;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.commit.CallCommit.Body;
import io.supervised.engine.core.member.Member;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.segment.Registrar;
import io.supervised.engine.segment.RegistrarNames;
import io.supervised.spi.CallContextPropagator;
import io.supervised.spi.HandlerCall;
import io.supervised.spi.IdentitySource;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.spi.BeanManager;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.security.Principal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Connects the calls of one application to its propagators and its users. Thread-safe.
 *
 * <p>A context is applied in two steps. The engine enters it before the commit of the call begins, which checks the roles. {@link #restored}
 * runs the propagators later, inside the request context and the server's contexts, which would otherwise hide their values.
 */
public final class CallContexts {

  private record Call(Method method, CallContext context) {}

  /** The beans that take part in calls. */
  private record Participants(Propagators propagators, IdentityLookup users) {}

  private final ContextOptions options;
  private final BeanManager container;
  private final LibraryBeans libraries;
  private final UserPoints points;
  private final BooleanSupplier inChild;
  private final RequestContexts requests;
  private final ApplicationContexts contexts;
  private final AbandonedTransactions transactions;
  private final CommitGuard commits;
  private final ThreadIdentity user;
  private final TaskLocal<Call> current = new TaskLocal<>();

  private final Lazy<Participants> participants = new Lazy<>(this::lookUp);
  private volatile AccessChecks access;

  /** {@code inChild} tells whether the thread runs the code of a child. */
  public CallContexts(
      ContextOptions options,
      BeanManager container,
      LibraryBeans libraries,
      UserPoints points,
      ApplicationContexts contexts,
      BooleanSupplier inChild) {
    this.contexts = contexts;
    this.transactions = new AbandonedTransactions(container);
    this.commits = new CommitGuard(container);
    this.options = options;
    this.container = container;
    this.libraries = libraries;
    this.points = points;
    this.inChild = inChild;
    this.access = new AccessChecks(options, List.of(), List.of(), false);
    this.user = new ThreadIdentity(
        () -> participants.get().users(), () -> !carriesUser() && inChild.getAsBoolean());
    this.requests = new RequestContexts(container);
  }

  /** Finds out what the beans need to know of their callers, and returns the problems. To be called before the node is created. */
  public List<String> define(List<SupervisedBean> beans, List<Class<?>> handlers) {
    List<String> problems =
        points.resolve(beans.stream().<Class<?>>map(SupervisedBean::type).toList(), handlers);
    List<Class<?>> secured = points.checkedByContainer().toList();
    access = new AccessChecks(
        options,
        beans,
        Stream.concat(handlers.stream(), secured.stream()).toList(),
        points.isUserInjected() || !secured.isEmpty());
    return problems;
  }

  private boolean carriesUser() {
    return access.demand().carried();
  }

  private boolean carriesNothing() {
    return !carriesUser() && participants.get().propagators().isEmpty();
  }

  private Identity carriedUser() {
    return carriesUser() ? user.current() : Identity.ANONYMOUS;
  }

  /** Adds this context to the trace context that a node already propagates. */
  public Configuration addTo(Configuration node) {
    return node.with(node.calls().with(new Propagation(node.calls().propagation())));
  }

  /** Looks up the application's beans, so that a mistake fails the start instead of the first call. */
  public void start() {
    var _ = participants.get();
    transactions.checkCallbacks();
  }

  private Participants lookUp() {
    Instance<Object> all = container.createInstance();
    List<CallContextPropagator> custom = Stream.concat(
            all.select(CallContextPropagator.class, Any.Literal.INSTANCE).stream(),
            hidden(CallContextPropagator.class).stream())
        .toList();
    List<CallContextPropagator> found = Stream.concat(
            options.mdcKeys().stream().map(MdcPropagator::new), custom.stream())
        .toList();
    // A request-scoped propagator needs a request to report its name.
    Propagators propagators =
        custom.isEmpty() ? new Propagators(found) : requests.get(() -> new Propagators(found));
    return new Participants(
        propagators,
        new IdentityLookup(
            all,
            hidden(IdentitySource.class),
            () -> access.demand().roles(),
            contexts::areApplied));
  }

  /** The beans of a WAR in an EAR are hidden on purpose, because they must not act for the other modules. */
  private <T> List<T> hidden(Class<T> service) {
    return contexts.isEar() ? List.of() : libraries.hiddenFrom(container, service);
  }

  /** Runs a method of a child, with the caller's values if it is the called method rather than a callback or a timer. */
  public <V extends @Nullable Object> V restored(Method method, Callable<V> invocation)
      throws Exception {
    Propagators propagators = participants.get().propagators();
    Call call = propagators.isEmpty() ? null : current.ofThread();
    return call != null && call.method().equals(method)
        ? propagators.with(call.context().values(), invocation)
        : invocation.call();
  }

  /** A view of the user of whichever thread asks. */
  public CallerIdentity identity() {
    return user;
  }

  /** The name of the user that a call would carry. */
  public Optional<String> currentName() {
    return carriedUser().name();
  }

  /** The roles of {@link #identity} that calls carry. */
  public Set<String> currentRoles() {
    return Set.copyOf(carriedUser().roles());
  }

  /** Records the roles of a user who opens a WebSocket. */
  public void rememberHandshake(Principal principal, Predicate<String> hasRole) {
    user.rememberHandshake(principal, hasRole);
  }

  /** Makes the {@code Principal} that a supervised bean injects name the caller. */
  public InstanceFactory withPrincipal(Class<?> bean, InstanceFactory factory) {
    List<Field> fields = CallerPrincipal.fieldsOf(bean);
    return fields.isEmpty()
        ? factory
        : child -> {
          InstanceFactory.Instance instance = factory.create(child);
          replacePrincipals(instance.target(), fields, () -> true);
          return instance;
        };
  }

  void replacePrincipals(Class<?> bean, Object instance, List<Field> fields) {
    if (points.needsCallerPrincipal(bean)) {
      replacePrincipals(instance, fields, inChild);
    }
  }

  private void replacePrincipals(Object instance, List<Field> fields, BooleanSupplier applies) {
    try {
      for (Field field : fields) {
        field.setAccessible(true);
        field.set(instance, new CallerPrincipal(user, applies, (Principal) field.get(instance)));
      }
    } catch (IllegalAccessException ofRecord) {
      throw new IllegalStateException(ofRecord);
    }
  }

  private final class Propagation implements ContextPropagation {

    private final ContextPropagation traces;

    Propagation(ContextPropagation traces) {
      this.traces = traces;
    }

    @Override
    public List<String> capture(String child, boolean direct) {
      List<String> trace = traces.capture(child, direct);
      // The engine's own commands must not depend on application code.
      if (RegistrarNames.isRegistrar(child) || carriesNothing()) {
        return trace;
      }
      return new CallContext(carriedUser(), ownValues(), trace).encode();
    }

    /** A task that runs within the wait of a call must not pass on the values of that call. */
    private Map<String, String> ownValues() {
      Map<String, String> values = participants.get().propagators().capture();
      Call call = values.isEmpty() ? null : current.ofThread();
      if (call != null && current.get() == null) {
        values.entrySet().removeAll(call.context().values().entrySet());
      }
      return values;
    }

    @Override
    public ContextPropagation.Scope enter(Class<?> bean, Method method, List<String> entries) {
      if (bean == Registrar.class || carriesNothing()) {
        return traces.enter(bean, method, entries);
      }
      CallContext context = CallContext.decode(entries);
      access.check(bean, method, context.identity());
      ContextPropagation.Scope trace = traces.enter(bean, method, context.trace());
      return new ContextPropagation.Scope() {
        @Override
        public @Nullable Object run(Body call)
            throws IllegalAccessException, InvocationTargetException {
          return current.<@Nullable Object, IllegalAccessException, InvocationTargetException>with(
              new Call(method, context),
              () -> user.<@Nullable Object, IllegalAccessException, InvocationTargetException>actAs(
                  context.actingUser(), call::invoke));
        }

        @Override
        public void close() {
          trace.close();
        }
      };
    }

    @Override
    public void checkRoles(Class<?> bean, Method method) {
      access.check(bean, method, carriedUser());
    }

    @Override
    public void checkAccess(Access kind, Supplier<Optional<String>> bean) {
      access.check(kind, bean, user::current);
    }

    @Override
    public Set<String> labels() {
      return access.labels();
    }

    @Override
    public void joined(Supplier<List<Member>> members) {
      access.joined(members);
    }

    @Override
    public void resume(List<String> entries, Runnable code) {
      if (carriesNothing()) {
        traces.resume(entries, code);
        return;
      }
      CallContext context = CallContext.decode(entries);
      Callable<Object> traced = Executors.callable(() -> traces.resume(context.trace(), code));
      Unchecked.call(() -> user.<Object, Exception, Exception>actAs(
          context.actingUser(),
          () ->
              requests.in(() -> participants.get().propagators().with(context.values(), traced))));
    }

    /** The layers have the order of those of a call. The guard also covers the callbacks at the end of the request. */
    @Override
    public <V extends @Nullable Object> V runHandler(HandlerCall call, Callable<V> code)
        throws Exception {
      Class<?> bean = call.bean();
      CallContext context = CallContext.decode(call.context());
      Callable<V> checked = () -> transactions.rolledBackAfter(
          bean, () -> participants.get().propagators().with(context.values(), code));
      Callable<V> inModule =
          () -> contexts.in(bean, () -> commits.aroundHandler(bean, () -> requests.in(checked)));
      return traces.runHandler(
          new HandlerCall(bean, context.trace(), call.span(), call.attributes(), call.ended()),
          carriesNothing()
              ? inModule
              : () -> user.<V, Exception, Exception>actAs(context.actingUser(), inModule::call));
    }

    @Override
    public boolean needsCallerThread() {
      return requests.isActive();
    }

    @Override
    public Executor currentModule() {
      return contexts.currentModule();
    }

    @Override
    public void afterCallback() {
      transactions.afterCallback();
    }
  }
}
