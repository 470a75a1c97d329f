package io.supervised.cdi;

import static java.lang.annotation.RetentionPolicy.RUNTIME;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.UnitOfWork;
import io.supervised.engine.testing.TestPorts;
import jakarta.annotation.Priority;
import jakarta.decorator.Decorator;
import jakarta.decorator.Delegate;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.enterprise.event.Event;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Instance;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.spi.CDI;
import jakarta.inject.Inject;
import jakarta.interceptor.AroundInvoke;
import jakarta.interceptor.Interceptor;
import jakarta.interceptor.InterceptorBinding;
import jakarta.interceptor.InvocationContext;
import java.lang.annotation.Retention;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A local call sees as little of its caller's request as a remote one, by whichever way it reaches a bean. */
class RequestScopeTest {

  private static final String FRESH = "default";

  private static Application application;

  private RequestContextController request;

  @RequestScoped
  static class Tenant {
    private String id = FRESH;

    String id() {
      return id;
    }

    void id(String value) {
      id = value;
    }

    @Produces
    Label label() {
      return new Label(id);
    }
  }

  record Label(String text) {}

  record Question(AtomicReference<String> answer) {}

  record Notice() {}

  @ApplicationScoped
  static class Directory implements Supplier<String> {
    @Inject
    Tenant tenant;

    @Override
    public String get() {
      return tenant.id();
    }

    void answer(@Observes Question question) {
      question.answer().set(tenant.id());
    }
  }

  @ApplicationScoped
  static class Prices {
    void on(@Observes Notice notice) {}

    @UnitOfWork
    String inUnit(Supplier<String> work) {
      return work.get();
    }
  }

  static class Tenants {
    static String current() {
      return CDI.current().select(Tenant.class).get().id();
    }
  }

  @InterceptorBinding
  @Retention(RUNTIME)
  @interface Stamped {}

  @Stamped
  @Interceptor
  @Priority(Interceptor.Priority.APPLICATION)
  static class Stamp {
    @Inject
    Tenant tenant;

    @AroundInvoke
    Object stamp(InvocationContext call) {
      return tenant.id();
    }
  }

  interface Signed {
    String signature();
  }

  @Decorator
  @Dependent
  @Priority(Interceptor.Priority.APPLICATION)
  static class Signature implements Signed {
    @Inject
    @Delegate
    Signed delegate;

    @Inject
    Tenant tenant;

    @Override
    public String signature() {
      return tenant.id();
    }
  }

  abstract static class Reader {
    @Keep
    int unused;

    abstract String read();
  }

  @SupervisedEntity
  static class Direct extends Reader {
    @Inject
    Tenant tenant;

    @Override
    String read() {
      return tenant.id();
    }

    @UnitOfWork
    String readInUnit() {
      return tenant.id();
    }
  }

  @SupervisedEntity
  static class ThroughBean extends Reader {
    @Inject
    Supplier<String> directory;

    @Override
    String read() {
      return directory.get();
    }
  }

  @SupervisedEntity
  static class Produced extends Reader {
    @Inject
    Instance<Label> labels;

    @Override
    String read() {
      return labels.get().text();
    }
  }

  @SupervisedEntity
  static class Observed extends Reader {
    @Inject
    Event<Question> questions;

    @Override
    String read() {
      Question question = new Question(new AtomicReference<>());
      questions.fire(question);
      return question.answer().get();
    }
  }

  @SupervisedEntity
  static class LookedUp extends Reader {
    @Override
    String read() {
      return Tenants.current();
    }
  }

  @SupervisedEntity
  static class Handed extends Reader {
    static final AtomicReference<Tenant> TENANT = new AtomicReference<>();

    @Override
    String read() {
      return TENANT.get().id();
    }
  }

  @SupervisedEntity
  static class Intercepted extends Reader {
    @Override
    @Stamped
    String read() {
      return "";
    }
  }

  @SupervisedEntity
  static class Decorated implements Signed {
    @Keep
    int unused;

    @Override
    public String signature() {
      return "";
    }
  }

  @SupervisedEntity
  static class Nesting extends Reader {
    @Inject
    Tenant tenant;

    @Inject
    Entities<Direct> others;

    @Override
    String read() {
      tenant.id("outer");
      return others.get(1).read();
    }
  }

  /** Has all that the others have, except a way to the request. */
  @SupervisedEntity
  static class Plain extends Reader {
    @Inject
    ChildContext self;

    @Inject
    Instance<Prices> prices;

    @Inject
    Event<Notice> notices;

    @Inject
    Entities<Direct> others;

    @Override
    String read() {
      return others.get(1).read();
    }

    long thread() {
      return Thread.currentThread().threadId();
    }
  }

  static Stream<Class<? extends Reader>> readers() {
    return Stream.of(
        Direct.class,
        ThroughBean.class,
        Produced.class,
        Observed.class,
        LookedUp.class,
        Handed.class,
        Intercepted.class,
        Nesting.class,
        Plain.class);
  }

  @BeforeAll
  static void start() {
    application = Application.start(
        TestPorts.draw(),
        Map.of(),
        Stream.<Class<?>>concat(
                readers(),
                Stream.of(
                    Decorated.class,
                    Tenant.class,
                    Directory.class,
                    Prices.class,
                    Stamp.class,
                    Signature.class))
            .toArray(Class<?>[]::new));
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  @BeforeEach
  void beginRequest() {
    request = application.get(RequestContextController.class);
    request.activate();
    Handed.TENANT.set(application.get(Tenant.class));
    application.get(Tenant.class).id("acme");
  }

  @AfterEach
  void endRequest() {
    request.deactivate();
  }

  private static <T> Child<T> child(Class<T> type) {
    return application.supervisor().entities(type).child(1);
  }

  @ParameterizedTest
  @MethodSource("readers")
  void each_kind_of_call_has_a_request_of_its_own(Class<? extends Reader> type) {
    Reader reader = child(type).proxy();

    assertThat(IntStream.range(0, 5).mapToObj(any -> reader.read())).containsOnly(FRESH);
    assertThat(child(type).withIdempotencyKey("key").proxy().read()).isEqualTo(FRESH);
    assertThat(child(type).callAsync(Reader::read).toCompletableFuture().join()).isEqualTo(FRESH);
    assertThat(application.get(Prices.class).inUnit(reader::read)).isEqualTo(FRESH);
    assertThat(application.get(Tenant.class).id()).isEqualTo("acme");
  }

  @Test
  void so_have_a_decorator_and_the_unit_of_an_entity() {
    for (int call = 0; call < 5; call++) {
      assertThat(child(Decorated.class).proxy().signature()).isEqualTo(FRESH);
      assertThat(child(Direct.class).proxy().readInUnit()).isEqualTo(FRESH);
    }
  }

  @Test
  void a_bean_that_cannot_reach_the_request_runs_on_the_thread_of_its_caller() {
    assertThat(child(Plain.class).proxy().thread())
        .isEqualTo(Thread.currentThread().threadId());
  }
}
