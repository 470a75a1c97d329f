package io.supervised.cdi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.supervised.AcceptUnsafe;
import io.supervised.Supervised;
import io.supervised.engine.testing.TestPorts;
import io.supervised.spi.DeclaresHandler;
import io.supervised.spi.Handler;
import io.supervised.spi.Handlers;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Priority;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import jakarta.ejb.EJBContext;
import jakarta.ejb.Stateless;
import jakarta.enterprise.concurrent.Asynchronous;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.SessionScoped;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Alternative;
import jakarta.enterprise.inject.Stereotype;
import jakarta.enterprise.inject.Typed;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.DefinitionException;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptors;
import jakarta.interceptor.InvocationContext;
import jakarta.transaction.UserTransaction;
import java.io.Serializable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.junit.jupiter.api.Test;

/** The choice and the checks of handlers, for a library that the extension does not know. */
class HandlersTest {

  private static final int PORT = TestPorts.draw();

  @Handler
  interface Task<R> {
    R perform();
  }

  @Stereotype
  @ApplicationScoped
  @DeclaresHandler(OnlyTasks.class)
  @Retention(RetentionPolicy.RUNTIME)
  @interface Declared {}

  static class OnlyTasks implements DeclaresHandler.Rules {
    @Override
    public List<String> problems(
        List<Class<?>> declared, Function<String, Optional<String>> settings) {
      return declared.stream()
          .filter(type -> !Task.class.isAssignableFrom(type))
          .map(type -> "no task: " + type.getName())
          .toList();
    }
  }

  abstract static class Named implements Task<String> {
    @Override
    public String perform() {
      return getClass().getSimpleName();
    }
  }

  @Declared
  static class Mail extends Named {}

  @Declared
  static class BulkMail extends Mail {}

  @ApplicationScoped
  static class PlainMail extends Mail {}

  @Declared
  static class Real extends Named {}

  @Alternative
  @Priority(1)
  static class Fake extends Real {}

  @Declared
  @Alternative
  static class Disabled extends Named {}

  @Declared
  abstract static class Export extends Named {}

  static class CsvExport extends Export {}

  static class PdfExport extends Export {}

  @Declared
  static class OwnExport extends Export {}

  @Declared
  @Typed
  static final class Unproxyable extends Named {
    @Inject
    @SuppressWarnings("UnusedVariable") // leaves the class without a plain constructor
    Unproxyable(BeanManager container) {}
  }

  @Declared
  @Stateless
  @RolesAllowed("clerk")
  static class Session implements Task<String> {
    static final AtomicInteger DESTROYED = new AtomicInteger();

    @Override
    @PermitAll
    public String perform() {
      return "Session";
    }

    @PreDestroy
    void destroy() {
      DESTROYED.incrementAndGet();
    }
  }

  /** Only its other methods are asynchronous. */
  @Declared
  static class Waiting extends Named {
    @Asynchronous
    CompletionStage<String> fetch() {
      return CompletableFuture.completedStage("");
    }
  }

  @Test
  void each_handler_has_one_bean() throws Exception {
    try (Application application = Application.start(
        PORT,
        Map.of(),
        Mail.class,
        BulkMail.class,
        PlainMail.class,
        Real.class,
        Fake.class,
        Disabled.class,
        Export.class,
        CsvExport.class,
        OwnExport.class,
        Unproxyable.class,
        Session.class,
        Waiting.class)) {
      Handlers handlers = application.get(Handlers.class);
      Map<Class<?>, Class<?>> beans = handlers.declaredBy(Declared.class).stream()
          .collect(Collectors.toMap(handler -> handler, handlers::beanClassOf));

      assertThat(beans)
          .isEqualTo(Map.of(
              Mail.class, Mail.class,
              BulkMail.class, BulkMail.class,
              Real.class, Fake.class,
              Export.class, CsvExport.class,
              OwnExport.class, OwnExport.class,
              Unproxyable.class, Unproxyable.class,
              Session.class, Session.class,
              Waiting.class, Waiting.class));
      for (Map.Entry<Class<?>, Class<?>> each : beans.entrySet()) {
        Object performed = handlers.call(each.getKey(), bean -> ((Task<?>) bean).perform());
        assertThat(performed).isEqualTo(each.getValue().getSimpleName());
      }
      assertThat(Session.DESTROYED).hasValue(1);
    }
  }

  @Declared
  abstract static class Unimplemented extends Named {}

  @Declared
  static class NeedsArgument extends Named {
    @SuppressWarnings("UnusedVariable") // leaves the class without a plain constructor
    NeedsArgument(String argument) {}
  }

  abstract static class Generic<R> implements Task<R> {
    @Override
    public R perform() {
      throw new AssertionError("is never called");
    }
  }

  @Declared
  static class Staged extends Generic<CompletionStage<String>> {}

  @Declared
  static class Covariant implements Task<Object> {
    @Override
    public Future<String> perform() {
      return new CompletableFuture<>();
    }
  }

  @Declared
  static class Forking implements Task<String> {
    @Override
    @Asynchronous
    public String perform() {
      return "";
    }
  }

  @Declared
  @Stateless
  @jakarta.ejb.Asynchronous
  static class ForkingSession implements Task<String> {
    @Override
    public String perform() {
      return "";
    }
  }

  @Declared
  @Stateless
  @RolesAllowed("clerk")
  static class RestrictedSession implements Task<String> {
    @Override
    public String perform() {
      return "";
    }

    @RolesAllowed("admin")
    public void archive() {}
  }

  @Declared
  static class Maintained implements Task<String> {
    @Override
    public String perform() {
      return "";
    }

    @RolesAllowed("admin")
    public void purge() {}
  }

  @Declared
  @Stateless
  @Typed
  static class Hidden extends Named {}

  @Declared
  @SessionScoped
  static class OfSession extends Named implements Serializable {
    private static final long serialVersionUID = 1L;
  }

  @Declared
  @Supervised
  static class Child extends Named {}

  @Declared
  static class NoTask {}

  @ApplicationScoped
  @SuppressWarnings({"BanJNDI", "NullAway.Init"})
  static class Transactions {
    UserTransaction injected;
    UserTransaction cached;

    @PostConstruct
    void lookUp() {
      cached = find();
    }

    static UserTransaction find() {
      try {
        return (UserTransaction) new InitialContext().lookup("java:comp/UserTransaction");
      } catch (NamingException absent) {
        throw new IllegalStateException(absent);
      }
    }

    void beginCached() throws Exception {
      cached.begin();
    }

    void beginInjected() throws Exception {
      injected.begin();
      find().getStatus();
    }
  }

  @SuppressWarnings("NullAway.Init")
  abstract static class Demarcating implements Task<String> {
    @Inject
    Transactions transactions;

    @Override
    public String perform() {
      try {
        begin();
        return "";
      } catch (Exception failed) {
        throw new IllegalStateException(failed);
      }
    }

    abstract void begin() throws Exception;
  }

  @Declared
  static class LookingUp extends Demarcating {
    @Override
    void begin() throws Exception {
      Transactions.find().begin();
    }
  }

  @Declared
  static class Caching extends Demarcating {
    @Override
    void begin() throws Exception {
      transactions.beginCached();
    }
  }

  @Declared
  @SuppressWarnings("BanJNDI")
  static class Locating extends Demarcating {
    static <T> T locate(Class<T> type) throws NamingException {
      return type.cast(new InitialContext().lookup("java:comp/EJBContext"));
    }

    @Override
    void begin() throws Exception {
      locate(EJBContext.class).getUserTransaction().begin();
    }
  }

  @Declared
  static class Supplying extends Demarcating {
    @Override
    void begin() throws Exception {
      Supplier<UserTransaction> source = Transactions::find;
      source.get().begin();
    }
  }

  @Declared
  static class Constant extends Demarcating {
    static final UserTransaction ONLY = Transactions.find();

    @Override
    void begin() throws Exception {
      ONLY.begin();
    }
  }

  static class Demarcator {
    @AroundInvoke
    Object around(InvocationContext call) throws Exception {
      Transactions.find().begin();
      return call.proceed();
    }
  }

  @Declared
  static class Intercepted extends Demarcating {
    @Override
    @Interceptors(Demarcator.class)
    void begin() {}
  }

  record Saved() {}

  @Declared
  @SuppressWarnings("NullAway.Init")
  static class Firing extends Demarcating {
    @Inject
    Event<Saved> events;

    @Override
    void begin() {
      events.fire(new Saved());
    }

    void observe(@Observes Saved event) throws Exception {
      Transactions.find().begin();
    }
  }

  @Declared
  static class Injecting extends Demarcating {
    @Override
    void begin() throws Exception {
      transactions.beginInjected();
    }
  }

  @Declared
  static class Accepting extends Demarcating {
    @Override
    @AcceptUnsafe("SUPV08609")
    void begin() throws Exception {
      Transactions.find().begin();
    }
  }

  @Test
  void one_error_lists_all_handlers_that_cannot_work() {
    Throwable error = catchThrowable(() -> Application.start(
            PORT,
            Map.of(),
            Unimplemented.class,
            NeedsArgument.class,
            Export.class,
            CsvExport.class,
            PdfExport.class,
            Staged.class,
            Covariant.class,
            Forking.class,
            ForkingSession.class,
            RestrictedSession.class,
            Maintained.class,
            Hidden.class,
            OfSession.class,
            Child.class,
            Transactions.class,
            LookingUp.class,
            Caching.class,
            Locating.class,
            Supplying.class,
            Constant.class,
            Intercepted.class,
            Firing.class,
            Injecting.class,
            Accepting.class,
            NoTask.class)
        .close());

    assertThat(error).isInstanceOf(DefinitionException.class).hasMessageContaining("SUPV00100");
    assertThat(String.valueOf(error.getMessage()))
        .containsPattern("SUPV08960.*Unimplemented")
        .containsPattern("SUPV08960.*NeedsArgument")
        .containsPattern("SUPV08961.*CsvExport.*PdfExport")
        .containsPattern("SUPV08962.*Staged")
        .containsPattern("SUPV08962.*Covariant")
        .containsPattern("SUPV08963.*Forking ")
        .containsPattern("SUPV08963.*ForkingSession")
        .containsPattern("SUPV08964.*OfSession")
        .containsPattern("SUPV08965.*Child")
        .containsPattern("SUPV08966.*Hidden")
        .containsPattern("SUPV08967.*RestrictedSession")
        .containsPattern("SUPV02833.*Maintained.purge")
        .containsPattern("SUPV08609.*LookingUp reaches .*LookingUp.begin")
        .containsPattern("SUPV08609.*Caching reaches .*beginCached.*JNDI in .*find")
        .containsPattern("SUPV08609.*Locating reaches")
        .containsPattern("SUPV08609.*Supplying reaches")
        .containsPattern("SUPV08609.*Constant reaches .*the constant ONLY")
        .containsPattern("SUPV08609.*Intercepted reaches .*around")
        .containsPattern("SUPV08609.*Firing reaches .*observe")
        .doesNotContain("Injecting", "Accepting", "archive")
        .containsPattern("no task: .*NoTask");
  }
}
