package io.supervised.workflow;

import static io.supervised.workflow.WorkflowStatus.CANCELLED;
import static io.supervised.workflow.WorkflowStatus.COMPLETED;
import static java.util.stream.Collectors.toSet;
import static java.util.stream.Collectors.toUnmodifiableMap;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.CallDeniedException;
import io.supervised.CallerIdentity;
import io.supervised.DeliveryPolicy;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.cdi.hazard.CodeInspection;
import io.supervised.event.ClusterWide;
import io.supervised.junit.SupervisedCluster;
import io.supervised.spi.CallContextPropagator;
import io.supervised.workflow.Scripted.Item;
import io.supervised.workflow.Scripted.Page;
import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.text.Format;
import java.text.SimpleDateFormat;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.Spliterator;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import org.junit.jupiter.api.Test;

@SupervisedCluster(nodes = 1)
class TrapsTest extends ScriptedRuns {

  /** The mistake stops the run before its next effect, and a cancellation still compensates. */
  private void assertTrap(String message, Consumer<Steps> mistake) {
    play(steps -> {
      steps.onFailure(() -> effect(steps, "undo"));
      try {
        mistake.accept(steps);
      } catch (RuntimeException swallowed) {
        effect(steps, "fallback");
      }
      effect(steps, "next");
    });
    assertStuck(message);
    run.cancel();
    assertEnded(CANCELLED, "undo");
  }

  @ApplicationScoped
  public static class Announcer {
    @Inject
    @ClusterWide
    Event<String> events;

    Event<String> events() {
      return events;
    }
  }

  @Test
  void entities_are_refused_outside_steps() {
    assertTrap("SUPV08718", steps -> stocks.get("tea").add(1));
    assertTrap("SUPV08718", steps -> stocks.child("tea").cast(stock -> stock.add(1)));
    assertTrap("SUPV08718", steps -> stocks.ifExists("tea"));
    assertTrap("SUPV08718", steps -> stocks.query().count());
    assertTrap("SUPV08718", steps -> stocks.delete("tea"));
    Event<String> events = cluster.node(0).get(Announcer.class).events();
    assertTrap("SUPV08718", steps -> events.fire("news"));
    assertThat(stocks.count()).isZero();
  }

  @Test
  void misused_operations_are_refused() {
    assertTrap(
        "SUPV08716", steps -> List.of(1, 2).forEach(item -> steps.call("same", key -> item)));
    assertTrap(
        "SUPV08717",
        steps ->
            IntStream.rangeClosed(0, Steps.MAX_OPERATIONS).forEach(at -> steps.changed("n" + at)));
    assertTrap("SUPV08701", steps -> effect(steps, " "));
    assertTrap("SUPV08719", steps -> steps.run("outer", key -> effect(steps, "inner")));
    assertTrap("SUPV08719", steps -> steps.unit("unit", () -> steps.postpone(DAY)));
    assertTrap("SUPV08204", steps -> steps.unit("unit", () -> stocks.delete("tea")));

    play(steps -> CompletableFuture.runAsync(
            () -> effect(steps, "parallel"), task -> new Thread(task).start())
        .join());
    assertStuck("SUPV08720");
  }

  @Test
  void a_result_that_cannot_be_stored_is_no_failure_of_its_step() {
    assertTrap("SUPV08714", steps -> steps.call("stream", key -> Stream.empty()));
    assertTrap(
        "SUPV08723",
        steps -> steps.call(
            "set",
            key -> new Scripted.Copying(items().stream().map(Item::identity).collect(toSet()))));
    assertTrap("SUPV08715", steps -> steps.call("large", key -> "x".repeat(2 << 20)));
    assertTrap(
        "SUPV08714",
        steps -> steps.unit("stream", () -> {
          stocks.get("tea").add(1);
          return Stream.empty();
        }));
    assertThat(stocks.get("tea").available()).isEqualTo(10);
  }

  @Test
  void a_result_can_be_changed_between_steps_but_not_by_one() {
    play(steps -> {
      List<String> items = steps.call("list", key -> new ArrayList<>());
      items.add("once");
      effect(steps, "a", items.toString());
    });
    assertEnded(COMPLETED, "a", "[once]");

    assertTrap("SUPV08721", steps -> {
      List<String> items = steps.call("list", key -> new ArrayList<>());
      steps.run("add", key -> items.add("lost"));
    });
    assertTrap("SUPV08721", steps -> {
      AtomicReference<String> holder = new AtomicReference<>();
      steps.unit("set", () -> holder.set("lost"));
    });
  }

  static class Holder {
    String text;
  }

  @Test
  void a_step_cannot_change_an_unstorable_object_either() {
    assertTrap("SUPV08721", steps -> {
      Holder holder = new Holder();
      steps.run("set", key -> holder.text = "lost");
    });
    assertTrap("SUPV08721", steps -> {
      Iterator<String> items = List.of("x", "y").iterator();
      steps.call("take", key -> items.next());
    });
    assertTrap("SUPV08721", steps -> {
      LongAdder sum = new LongAdder();
      steps.run("add", key -> sum.increment());
    });
    assertTrap("SUPV08721", steps -> {
      Map<String, List<Holder>> holders = Map.of("all", List.of(new Holder()));
      steps.run("set", key -> holders.get("all").getFirst().text = "lost");
    });
    assertTrap("SUPV08721", steps -> {
      StringJoiner text = new StringJoiner(",");
      steps.run("add", key -> text.add("lost"));
    });
  }

  @Test
  void a_change_that_shows_only_in_the_serialized_form_is_found() {
    assertTrap("SUPV08721", steps -> {
      BitSet seats = new BitSet();
      steps.run("take", key -> seats.set(7));
    });
    assertTrap("SUPV08721", steps -> {
      int[] counts = new int[1];
      steps.run("count", key -> counts[0]++);
    });
  }

  @Test
  void a_step_cannot_advance_a_seeded_generator_or_a_digest_or_complete_a_future() {
    assertTrap("SUPV08721", steps -> {
      Random seeded = new Random(7);
      steps.call("draw", key -> seeded.nextInt());
    });
    assertTrap("SUPV08721", steps -> {
      MessageDigest digest = newDigest();
      steps.run("add", key -> digest.update((byte) 1));
    });
    assertTrap("SUPV08721", steps -> {
      CRC32 sum = new CRC32();
      steps.run("add", key -> sum.update(1));
    });
    assertTrap("SUPV08721", steps -> {
      CompletableFuture<String> answer = new CompletableFuture<>();
      steps.run("answer", key -> answer.complete("lost"));
    });
  }

  @Test
  void a_step_may_use_a_generator_without_a_seed_and_a_digest_that_it_finishes() {
    Random shared = new Random(7);
    play(steps -> {
      Random unseeded = new Random();
      MessageDigest digest = newDigest();
      CompletableFuture<Integer> known = CompletableFuture.completedFuture(1);
      steps.call("draw", key -> unseeded.nextInt() + shared.nextInt() + known.join());
      steps.call("hash", key -> digest.digest(new byte[1]));
    });
    assertEnded(COMPLETED);
  }

  private static MessageDigest newDigest() {
    try {
      return MessageDigest.getInstance("SHA-256");
    } catch (NoSuchAlgorithmException impossible) {
      throw new AssertionError(impossible);
    }
  }

  @Test
  void a_step_may_read_what_it_captures_and_change_what_all_replays_share() {
    List<Holder> shared = new ArrayList<>(List.of(new Holder()));
    play(steps -> {
      Page<List<Holder>> page = new Page<>(shared);
      Holder local = new Holder();
      Map<String, Double> prices = new HashMap<>(Map.of("tea", 2.5));
      Format format = new SimpleDateFormat("yyyy", Locale.ROOT);
      steps.run("take", key -> page.content().removeFirst().text = "taken");
      effect(steps, steps.<String>call("read", key -> local.text + " " + prices.get("tea")));
      effect(steps, steps.<String>call("format", key -> format.format(DAY.toMillis() * 9)));
    });
    assertEnded(COMPLETED, "null 2.5", "1970");
  }

  @Test
  void a_caught_suspension_does_not_end_the_run() {
    play(steps -> {
      try {
        effect(steps, "a", "b");
      } catch (Throwable suspension) {
        throw new WorkflowFailure("mistaken");
      }
    });
    assertEnded(COMPLETED, "a", "b");
  }

  @SupervisedEntity
  public static class Forking extends Workflow<String, Integer> {
    @Inject
    Entities<Stock> stocks;

    @Override
    protected Integer run(Steps steps, String item) {
      steps.call("allowed", key -> Stream.of(1, 2).parallel().toList());
      return switch (item) {
        case "tea", "milk", "sugar" -> lookUp(item);
        default -> 0;
      };
    }

    private int lookUp(String item) {
      return CompletableFuture.supplyAsync(
              stocks.get(item)::available, task -> new Thread(task).start())
          .join();
    }
  }

  @Test
  void a_task_outside_a_step_is_refused() {
    assertThat(new CodeInspection()
            .inspect(List.of(Forking.class, Stock.class), any -> false, false)
            .refusals())
        .singleElement()
        .asString()
        .contains("SUPV08734", "supplyAsync", "lookUp");
  }

  private static Set<Item> items() {
    return IntStream.range(0, 30)
        .mapToObj(number -> new Item(number, new Scripted.Plain()))
        .collect(toSet());
  }

  private <T> void assertOneOrder(Step<T> body, Function<T, Set<Item>> items) {
    Set<List<Integer>> orders = ConcurrentHashMap.newKeySet();
    play(steps -> {
      orders.add(
          items.apply(steps.call("items", body)).stream().map(Item::number).toList());
      effect(steps, "next");
    });
    assertEnded(COMPLETED, "next");
    assertThat(orders).singleElement().matches(order -> order.size() == 30);
  }

  @Test
  void sets_and_maps_have_one_order_in_all_replays() {
    assertOneOrder(key -> items(), set -> set);
    assertOneOrder(
        key -> new Page<>(List.of(Set.copyOf(items()))), page -> page.content().get(0));
    assertOneOrder(
        key -> Optional.of(items().stream().collect(toUnmodifiableMap(item -> item, Item::number))),
        map -> map.orElseThrow().keySet());
    assertOneOrder(
        key -> {
          Scripted.Basket basket = new Scripted.Basket();
          basket.items.addAll(items());
          return new TreeMap<>(Map.of("all", new Scripted.Basket[] {basket}));
        },
        map -> map.get("all")[0].items);

    // The order of these differs only between JVMs.
    play(steps -> {
      for (Set<?> set : steps.call(
          "sets", key -> List.of(Set.of("a", "b"), new HashSet<>(List.of(COMPLETED, CANCELLED))))) {
        assertThat(set.spliterator()).hasCharacteristics(Spliterator.ORDERED);
      }
    });
    assertEnded(COMPLETED);
    play(steps -> steps.call("set", key -> new Scripted.Copying(Set.of("a", "b"))));
    assertEnded(COMPLETED);
  }

  @SupervisedEntity
  public static class Summing extends Workflow<Integer, Integer> {
    private int sum;

    @Override
    protected Integer run(Steps steps, Integer input) {
      steps.run("add", key -> sum += input);
      return sum;
    }
  }

  abstract static class Keeping extends Workflow<Integer, Integer> {
    @Keep
    int sum;
  }

  @DeliveryPolicy(maxConcurrent = 5)
  abstract static class Repeating extends Workflow<Integer, Integer> {}

  @Test
  void data_in_fields_and_a_policy_that_repeats_units_are_refused() {
    WorkflowRun<Integer, Integer> summing = workflows.of(Summing.class, "1");
    summing.start(1);
    cluster.awaitDeliveries();
    assertThat(summing.history().orElseThrow().failure().orElseThrow())
        .contains("SUPV08722", "Summing.sum");
    assertThatThrownBy(() -> workflows.of(Keeping.class, "1")).hasMessageStartingWith("SUPV08704");
    assertThatThrownBy(() -> workflows.of(Repeating.class, "1"))
        .hasMessageStartingWith("SUPV08705");
  }

  @ApplicationScoped
  public static class Tenant implements CallContextPropagator {
    static final ThreadLocal<String> CURRENT = new ThreadLocal<>();

    @Override
    public String name() {
      return "tenant";
    }

    @Override
    public String capture() {
      return CURRENT.get();
    }

    @Override
    public CallContextPropagator.Scope restore(String value) {
      String before = CURRENT.get();
      CURRENT.set(value);
      return () -> CURRENT.set(before);
    }
  }

  @SupervisedEntity
  @RolesAllowed("clerk")
  public static class Restricted extends Workflow<String, String> {
    @Inject
    CallerIdentity caller;

    @Override
    protected String run(Steps steps, String input) {
      steps.await("wait", GO, DAY);
      // The deployment must not take this stream for a part of a unit.
      steps.call("parallel", key -> Stream.of(1, 2).parallel().toList());
      return steps.call("call", key -> who()) + ", " + steps.unit("unit", this::who);
    }

    private String who() {
      return caller.name().orElseThrow() + " " + caller.isInRole("clerk") + " "
          + Tenant.CURRENT.get();
    }
  }

  @Test
  void steps_have_the_context_of_the_start_and_requests_need_the_roles_of_the_class() {
    CallerIdentity caller = cluster.node(0).get(CallerIdentity.class);
    WorkflowRun<String, String> restricted = workflows.of(Restricted.class, "1");
    assertThatThrownBy(() -> restricted.start("")).isInstanceOf(CallDeniedException.class);
    Tenant.CURRENT.set("north");
    caller.runAs("ada", Set.of("clerk"), () -> restricted.start(""));
    Tenant.CURRENT.remove();
    cluster.elapse(Duration.ofHours(1));

    assertThatThrownBy(restricted::cancel).isInstanceOf(CallDeniedException.class);
    caller.runAs("bob", Set.of("clerk"), () -> {
      restricted.signal(GO, "key", "go");
      assertThat(resultOf(restricted)).isEqualTo("ada true north, ada true north");
    });
  }
}
