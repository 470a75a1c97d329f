package io.supervised.workflow;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;
import static java.util.stream.Collectors.toMap;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.AcceptUnsafe;
import io.supervised.cdi.hazard.CodeInspection;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The loops whose steps would have another order on each node, and the right ones that resemble them. */
class LoopsAtDeploymentTest {

  record Order(
      Set<String> items, Map<String, Integer> prices, Set<DayOfWeek> days, Set<String> tags) {
    Order {
      items = Set.copyOf(items);
      prices = prices == null ? Map.of() : Map.copyOf(prices);
      days = new HashSet<>(days);
    }
  }

  abstract static class Base extends Workflow<Order, Order> {
    static final Set<String> REGIONS = Set.of("north", "south");
    static final List<LocalDate> DATES = List.of(LocalDate.EPOCH, LocalDate.MAX);

    @Override
    protected Order run(Steps steps, Order order) {
      act(steps, order);
      return order;
    }

    abstract void act(Steps steps, Order order);

    static void step(Steps steps, Object item) {
      steps.run("ship " + item, key -> {});
    }
  }

  interface Shuffled {
    class CopiedSet extends Base {
      @Override
      void act(Steps steps, Order order) {
        for (String item : order.items()) {
          if (item.isEmpty()) {
            continue;
          }
          step(steps, item);
        }
      }
    }

    class CopiedMap extends Base {
      @Override
      void act(Steps steps, Order order) {
        order.prices().forEach((item, price) -> step(steps, item));
      }
    }

    class HashedEnums extends Base {
      @Override
      void act(Steps steps, Order order) {
        order.days().stream().map(DayOfWeek::name).forEach(day -> step(steps, day));
      }
    }

    class GroupedByEnum extends Base {
      @Override
      void act(Steps steps, Order order) {
        DATES.stream()
            .collect(groupingBy(LocalDate::getDayOfWeek))
            .forEach((day, dates) -> step(steps, day));
      }
    }

    class MappedByEnum extends Base {
      @Override
      void act(Steps steps, Order order) {
        Map<DayOfWeek, Integer> counts = DATES.stream()
            .collect(toMap(date -> date.plusDays(1).getDayOfWeek(), date -> 1, Integer::sum));
        for (DayOfWeek day : counts.keySet()) {
          step(steps, day);
        }
      }
    }

    class Constant extends Base {
      @Override
      void act(Steps steps, Order order) {
        REGIONS.forEach(region -> step(steps, region));
      }
    }

    class Passed extends Base {
      @Override
      void act(Steps steps, Order order) {
        ship(steps, Set.of("a", "b"));
      }

      private static void ship(Steps steps, Set<String> items) {
        for (String item : items) {
          step(steps, item);
        }
      }
    }
  }

  interface Stable {
    class Sorted extends Base {
      @Override
      void act(Steps steps, Order order) {
        order.items().stream().sorted().forEach(item -> step(steps, item));
        for (String region : new TreeSet<>(REGIONS)) {
          step(steps, region);
        }
      }
    }

    class Grouped extends Base {
      @Override
      void act(Steps steps, Order order) {
        DATES.stream()
            .collect(groupingBy(LocalDate::getDayOfWeek, TreeMap::new, toList()))
            .forEach((day, dates) -> step(steps, day));
        DATES.stream()
            .collect(groupingBy(date -> date.getDayOfWeek().name()))
            .forEach((day, dates) -> step(steps, day));
        DATES.stream()
            .collect(toMap(LocalDate::toString, LocalDate::getDayOfWeek))
            .forEach((date, day) -> step(steps, date));
      }
    }

    class WithoutSteps extends Base {
      @Override
      void act(Steps steps, Order order) {
        for (String round : List.of("a", "b")) {
          List<String> all = new ArrayList<>();
          for (String item : order.items()) {
            all.add(item);
          }
          all.sort(null);
          all.forEach(item -> step(steps, round + item));
        }
        steps.run("all", key -> order.items().forEach(System.out::println));
      }
    }

    class Recorded extends Base {
      @Override
      void act(Steps steps, Order order) {
        Order read =
            steps.call("read", key -> new Order(Set.of(), Map.of(), Set.of(), Set.of("a", "b")));
        read.tags().forEach(tag -> step(steps, tag));
        for (String item : steps.call("items", key -> Set.copyOf(order.items()))) {
          step(steps, item);
        }
        Set.of("only").forEach(item -> step(steps, item));
        EnumSet.copyOf(Set.of(DayOfWeek.MONDAY, DayOfWeek.FRIDAY))
            .forEach(day -> step(steps, day.name()));
      }
    }

    class Accepted extends Base {
      @Override
      @AcceptUnsafe("SUPV08735")
      void act(Steps steps, Order order) {
        order.items().stream().filter("gift"::equals).forEach(item -> step(steps, item));
      }
    }
  }

  private static List<String> findingsOf(Class<?> workflow) {
    CodeInspection inspection = new CodeInspection();
    inspection.see(workflow);
    return inspection.inspectWorkflows(List.of(workflow));
  }

  static Class<?>[] shuffled() {
    return Shuffled.class.getDeclaredClasses();
  }

  static Class<?>[] stable() {
    return Stable.class.getDeclaredClasses();
  }

  @ParameterizedTest
  @MethodSource("shuffled")
  void a_loop_over_a_shuffled_table_is_refused(Class<?> workflow) {
    assertThat(findingsOf(workflow))
        .singleElement()
        .asString()
        .contains("SUPV08735", workflow.getName())
        .containsPattern("line \\d+");
  }

  @ParameterizedTest
  @MethodSource("stable")
  void a_right_loop_is_not(Class<?> workflow) {
    assertThat(findingsOf(workflow)).isEmpty();
  }
}
