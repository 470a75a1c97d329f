package io.supervised.engine.base.stub;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Child;
import java.io.IOException;
import java.io.InputStream;
import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.junit.jupiter.api.Test;

/** A lambda returns the result of its call unchanged, ignores it, or is refused. */
class LambdaResultTest {

  private static final StubClass<Cart> CART = StubClass.of(Cart.class);

  interface Cart {
    boolean isEmpty();

    int cents();

    long total();

    double weight();

    char letter();

    String owner();

    Object anything();

    int add(int cents);

    void clear();
  }

  interface Query extends Child.Call<Cart, Object, Exception> {}

  private final AtomicInteger effects = new AtomicInteger();

  private boolean yes() {
    return effects.get() >= 0;
  }

  @Test
  void any_computation_with_the_result_is_refused() throws NoSuchMethodException {
    ToLongFunction<Cart> widening = Cart::cents;
    Method cents = Cart.class.getMethod("cents");
    List<Query> queries = List.of(
        c -> !c.isEmpty(),
        c -> c.isEmpty() && !yes(),
        c -> c.isEmpty() ? yes() : false,
        c -> c.cents() + 1,
        c -> c.cents() / 100,
        c -> -c.cents(),
        c -> c.cents() > 100,
        c -> Math.max(c.cents(), 0),
        c -> (long) c.cents(),
        c -> (int) c.letter(),
        c -> (int) c.total(),
        c -> c.total() * effects.get(),
        c -> Math.floor(c.weight()),
        c -> "owner " + c.owner(),
        c -> String.valueOf(c.cents()),
        c -> c.owner() == null,
        c -> c.owner().length(),
        c -> Objects.toString(c.owner(), null),
        c -> Optional.ofNullable(c.owner()).map(String::trim).orElse(null),
        c -> c.anything() instanceof String text ? text : null,
        c -> new int[] {c.cents()},
        c -> {
          String owner = c.owner();
          return owner == null ? null : owner.trim();
        },
        c -> {
          int result = c.cents();
          return yes() ? 0 : result;
        },
        c -> {
          int result = c.cents();
          result++;
          result--;
          return result;
        },
        c -> {
          int result = c.cents();
          effects.set(result);
          return result;
        },
        c -> {
          long result = c.total();
          for (int round = 0; round < 2; round++) {
            result *= 2;
          }
          return result;
        },
        c -> switch (c.cents()) {
          case 250 -> 1;
          default -> 0;
        },
        c -> yes() ? c.cents() * 2 : c.cents(),
        c -> euros(c),
        LambdaResultTest::euros,
        c -> widening.applyAsLong(c),
        c -> (int) cents.invoke(c) * 2,
        c -> counted(c::cents) * 2);
    assertThat(queries).allSatisfy(query -> {
      assertRefused(query);
      assertRefused(query); // from the cache
    });
  }

  @Test
  void a_result_that_is_returned_unchanged_is_accepted() throws NoSuchMethodException {
    Method cents = Cart.class.getMethod("cents");
    List<Query> queries = List.of(
        Cart::isEmpty,
        Cart::weight,
        Cart::owner,
        c -> c.letter(),
        c -> c.total(),
        c -> (String) c.anything(),
        c -> c.add(yes() ? 1 : 2),
        c -> yes() ? c.cents() : c.add(1),
        new ProcessedOnAnotherPath(),
        c -> switch (effects.get()) {
          case -1 -> c.owner();
          default -> c.anything();
        },
        c -> {
          double result = c.weight();
          if (yes()) {
            effects.addAndGet(1_000);
          }
          return result;
        },
        c -> {
          synchronized (this) {
            return c.owner();
          }
        },
        c -> counted(c::cents),
        c -> cents.invoke(c),
        new Unchanged());
    assertThat(queries)
        .allSatisfy(query ->
            assertThat(Recorder.recordQuery(CART, query).ignoresResult()).isFalse());
  }

  @Test
  void a_lambda_that_ignores_the_result_keeps_its_own_value() {
    List<Query> queries = List.of(
        c -> {
          c.clear();
          return "own";
        },
        c -> {
          c.total();
          return "own";
        },
        c -> {
          var _ = c.owner();
          return yes() ? "own" : "other";
        });
    assertThat(queries)
        .allSatisfy(query -> assertThat(Recorder.recordQuery(CART, query))
            .returns(true, RecordedQuery::ignoresResult)
            .returns("own", RecordedQuery::ownValue));
  }

  @Test
  void the_lambda_runs_once() {
    RecordedQuery query = Recorder.recordQuery(CART, c -> c.add(effects.incrementAndGet()));
    assertThat(query.call().args()).containsExactly(1);
    assertThat(effects).hasValue(1);
  }

  @Test
  void a_lambda_that_takes_another_path_is_checked_again() throws Exception {
    Query branching = c -> effects.getAndIncrement() == 0 ? c.cents() : euros(c);
    Recorder.recordQuery(CART, branching);
    assertRefused(branching);

    Recorder.recordQuery(CART, delegatingTo(Cart::cents));
    assertRefused(delegatingTo(c -> c.cents() / 100));
  }

  @Test
  void a_call_that_an_agent_has_moved_is_found_by_its_name() {
    String on = "(Lio/supervised/engine/base/stub/LambdaResultTest$Cart;)";
    MethodCode euros = MethodCode.of(getClass(), "euros" + on + "I").orElseThrow();
    MethodCode unchanged =
        MethodCode.of(Unchanged.class, "on" + on + "Ljava/lang/Object;").orElseThrow();
    assertThat(ResultFlow.of(euros, "cents()I", 99)).isEqualTo(ResultFlow.Use.PROCESSED);
    assertThat(ResultFlow.of(unchanged, "cents()I", 99)).isEqualTo(ResultFlow.Use.RETURNED);
  }

  @Test
  void without_a_class_file_the_value_is_compared_with_the_placeholder() throws Exception {
    assertThat(Recorder.recordQuery(CART, withoutClassFile(Unchanged.class)).ignoresResult())
        .isFalse();
    assertRefused(withoutClassFile(Negated.class));
  }

  private static Query withoutClassFile(Class<? extends Query> type)
      throws IOException, ReflectiveOperationException {
    try (InputStream in =
        type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
      Class<?> hidden =
          MethodHandles.lookup().defineHiddenClass(in.readAllBytes(), true).lookupClass();
      return (Query) hidden.getDeclaredConstructor().newInstance();
    }
  }

  static class Unchanged implements Query {
    @Override
    public Object on(Cart cart) {
      return cart.cents();
    }
  }

  /** The profile {@code coverage} leaves it uninstrumented, because only their positions tell its two calls apart. */
  class ProcessedOnAnotherPath implements Query {
    @Override
    public Object on(Cart cart) {
      return yes() ? cart.cents() : cart.cents() * 2;
    }
  }

  static class Negated implements Query {
    @Override
    public Object on(Cart cart) {
      return !cart.isEmpty();
    }
  }

  private static Query delegatingTo(Function<Cart, Object> function) {
    return function::apply;
  }

  private static int euros(Cart cart) {
    return cart.cents() / 100;
  }

  private <T> T counted(Supplier<T> work) {
    try {
      return work.get();
    } finally {
      effects.incrementAndGet();
    }
  }

  private static void assertRefused(Query query) {
    assertThatThrownBy(() -> Recorder.recordQuery(CART, query))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessageStartingWith("SUPV00136");
  }
}
