package io.supervised.engine.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.ByReference;
import io.supervised.Deadline;
import io.supervised.OneWay;
import io.supervised.Receive;
import io.supervised.engine.base.stub.StubClass;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Call annotations on a class and its interfaces apply through whichever type the child is called. */
class CallPlanTest {

  @Deadline("PT7S")
  interface Mailer<M> {

    @OneWay
    void send(M message);

    @Deadline("PT8S")
    int waiting();

    @ByReference
    void keep(List<String> shared);

    @Receive
    void take(M message);

    void plain();

    void flush();
  }

  static class Post implements Mailer<String> {

    @Override
    public void send(String message) {}

    @Override
    @Deadline("PT9S")
    public int waiting() {
      return 0;
    }

    @Override
    public void keep(List<String> shared) {}

    @Override
    public void take(String message) {}

    public void take(Integer number) {}

    @Override
    public void plain() {}

    @Override
    @OneWay
    @ByReference
    public void flush() {}

    @Deadline("soon")
    void never() {}
  }

  static class Pigeon extends Post {

    @Override
    public int waiting() {
      return 1;
    }
  }

  private static CallPlan plan(List<Class<?>> beans, Class<?> type, Method method) {
    return CallPlan.of(type, CallPlan.beanOf(beans, type), method);
  }

  private CallPlan plan(Class<?> type, String method, Class<?>... parameters) {
    return plan(List.of(Post.class), type, method(type, method, parameters));
  }

  private static Method method(Class<?> type, String name, Class<?>... parameters) {
    return StubClass.of(type).methods().stream()
        .filter(method -> method.getName().equals(name)
            && List.of(method.getParameterTypes()).equals(List.of(parameters)))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void interface_annotations_apply_to_the_class() {
    assertThat(plan(Post.class, "send", String.class).oneWay()).isTrue();
    assertThat(plan(Post.class, "send", Object.class).oneWay()).isTrue();
    assertThat(plan(Post.class, "keep", List.class).byReference()).isTrue();
    assertThat(plan(Post.class, "take", String.class).receives()).isTrue();
    assertThat(plan(Post.class, "take", Integer.class).receives()).isFalse();
    assertThat(plan(Post.class, "plain").deadline()).isEqualTo(Duration.ofSeconds(7));
    assertThat(plan(Post.class, "plain").oneWay()).isFalse();
  }

  @Test
  void class_annotations_apply_to_its_interface_and_take_precedence() {
    assertThat(plan(Mailer.class, "flush").oneWay()).isTrue();
    assertThat(plan(Mailer.class, "flush").byReference()).isTrue();
    assertThat(plan(Mailer.class, "waiting").deadline()).isEqualTo(Duration.ofSeconds(9));
    assertThat(plan(Post.class, "waiting").deadline()).isEqualTo(Duration.ofSeconds(9));
  }

  @Test
  void an_overriding_method_inherits_annotations() {
    List<Class<?>> both = List.of(Pigeon.class);
    assertThat(plan(both, Pigeon.class, method(Pigeon.class, "waiting")).deadline())
        .isEqualTo(Duration.ofSeconds(9));
    assertThat(plan(both, Mailer.class, method(Mailer.class, "flush")).oneWay()).isTrue();
  }

  @Test
  void an_interface_of_several_beans_uses_only_its_own_annotations() {
    List<Class<?>> several = List.of(Post.class, Pigeon.class);
    assertThat(plan(several, Mailer.class, method(Mailer.class, "waiting")).deadline())
        .isEqualTo(Duration.ofSeconds(8));
    assertThat(plan(several, Post.class, method(Post.class, "waiting")).deadline())
        .isEqualTo(Duration.ofSeconds(9));
  }

  @Test
  void an_invalid_deadline_is_reported_with_its_method() {
    assertThatThrownBy(() -> plan(Post.class, "never"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageContaining("SUPV00196")
        .hasMessageContaining("Post.never")
        .hasMessageContaining("'soon'");
  }
}
