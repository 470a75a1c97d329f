package io.supervised.cdi.ejb;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.supervised.cdi.Application;
import io.supervised.cdi.ejb.FormerEjbs.Accepting;
import io.supervised.cdi.ejb.FormerEjbs.Bound;
import io.supervised.cdi.ejb.FormerEjbs.Conversation;
import io.supervised.cdi.ejb.FormerEjbs.Intercepted;
import io.supervised.cdi.ejb.FormerEjbs.Listener;
import io.supervised.cdi.ejb.FormerEjbs.Managed;
import io.supervised.cdi.ejb.FormerEjbs.Mixed;
import io.supervised.cdi.ejb.FormerEjbs.Pooled;
import io.supervised.cdi.ejb.FormerEjbs.Propagating;
import io.supervised.cdi.ejb.FormerEjbs.Right;
import io.supervised.cdi.ejb.FormerEjbs.Scoped;
import io.supervised.cdi.ejb.FormerEjbs.Single;
import io.supervised.cdi.ejb.FormerEjbs.Stereotyped;
import io.supervised.cdi.ejb.FormerEjbs.Wrong;
import io.supervised.engine.testing.TestPorts;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.spi.Extension;
import jakarta.enterprise.inject.spi.ProcessAnnotatedType;
import jakarta.enterprise.inject.spi.WithAnnotations;
import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.ws.rs.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Deploys the wrong and the right beans of {@link FormerEjbs} once each. */
@SuppressWarnings("NullAway") // the deployments set the fields
@Tag("proves:former-ejbs")
class FormerEjbsTest {

  private static String refusal;

  private static Application right;

  /** Gives resources a default scope, as RESTEasy does: with a literal that does not implement the annotation. */
  public static class RestRuntime implements Extension {
    <T> void scope(@Observes @WithAnnotations(Path.class) ProcessAnnotatedType<T> event) {
      event.configureAnnotatedType().add(new AnnotationLiteral<RequestScoped>() {});
    }
  }

  @BeforeAll
  static void deploy() {
    refusal = catchThrowable(() -> deploy(
                Wrong.class,
                Bound.class,
                Managed.class,
                Single.class,
                Pooled.class,
                Conversation.class,
                Listener.class,
                Scoped.class)
            .close())
        .getMessage();

    right = deploy(
        Right.class,
        Bound.class,
        Stereotyped.class,
        Mixed.class,
        Accepting.class,
        Propagating.class,
        Intercepted.class);
  }

  private static Application deploy(Class<?>... beans) {
    return Application.start(TestPorts.draw(), Map.of(), List.of(new RestRuntime()), beans);
  }

  @AfterAll
  static void stop() {
    if (right != null) {
      right.close();
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      Base.inherited()   | @Transactional(TxType.REQUIRED)
      Managed.work()     | @Transactional(TxType.REQUIRED)
      Wrong.joins()      | MANDATORY
      Wrong.differs()    | @Transactional(TxType.NEVER)
      Wrong.load()       | @Transactional
      Wrong.later()      | @OneWay
      Wrong.expire()     | @Receive
      Wrong.wake()       | @AfterRestore
      Wrong.timers       | remind
      Wrong.setContext() | CallerIdentity
      Wrong.refuse()     | keepOn = Inherits.class
      Wrong.refuse()     | dontRollbackOn = Inherits.class
      Wrong.refuse()     | rollbackOn = Undo.class
      Wrong.undeclared() | keepOn = Alone.class
      Single.timers      | remind
      $Single:           | @Transactional
      Wrong:             | TimedObject
      Wrong:             | CallerIdentity.runAs
      Wrong:             | @DependsOn
      $Wrong,            | SUPV02803
      Listed.context     | CallerIdentity
      Listed.around()    | @AroundInvoke
      Bound.around()     | @AroundInvoke
      $Pooled            | @Stateless
      $Conversation      | @Stateful
      $Listener          | @MessageDriven
      $Scoped            | @RequestScoped
      """)
  void what_can_give_a_wrong_result_is_refused(String place, String subject) {
    assertThat(refusal.lines()).anyMatch(line -> line.contains(place) && line.contains(subject));
  }

  @Test
  void what_an_ejb_does_not_inherit_is_not_refused() {
    assertThat(refusal).doesNotContain("overridden()", "Unmarked");
  }

  @Test
  void interceptors_work_on_a_resource_without_a_scope() {
    assertThat(right.get(Intercepted.class).all()).isEqualTo("constructed own listed");
    assertThat(right.get(Intercepted.class).excluded()).isEqualTo("constructed own");
  }
}
