package io.supervised.job.rows;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.Objects.requireNonNull;
import static java.util.Objects.requireNonNullElse;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.engine.testing.SimulationSize;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.zip.InflaterInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares the rows with a {@link TreeMap}, on pages so small that a few thousand changes reach every layer. */
@Tag("simulation")
class PagedRowsTest {

  private static final int MAX_SIZE = 2_048;
  private static final long DAY = Duration.ofDays(1).toMillis();

  private static final class Trial {
    final Random random;
    final SimulatedOwner owner;

    /** The model at each commit that may survive, by its tag. */
    final NavigableMap<Integer, TreeMap<String, String>> history =
        new TreeMap<>(Map.of(0, new TreeMap<>()));

    TreeMap<String, String> model = new TreeMap<>();
    PagedRows rows;
    long now = 1_000_000;
    int values;

    Trial(long seed) {
      random = new Random(seed);
      owner = new SimulatedOwner(random, MAX_SIZE);
      rows = owner.open(now);
    }

    String anyKey() {
      return (char) ('a' + random.nextInt(3))
          + Integer.toString(random.nextInt(300), 7)
          + (random.nextInt(50) == 0 ? "\ud800" : "");
    }

    void change() {
      String key = anyKey();
      String value = "value" + values++ + ";";
      int kind = random.nextInt(10);
      if (kind < 4) { // as a queue does, which leaves runs of deletions
        key = kind < 3 ? requireNonNullElse(model.ceilingKey(key.substring(0, 1)), key) : key;
        rows.delete(key);
        model.remove(key);
      } else if (model.put(key, value) == null && kind < 9) {
        rows.insert(key, value.getBytes(UTF_8));
      } else {
        rows.put(key, value.getBytes(UTF_8));
      }
    }

    void read() {
      String key = anyKey();
      assertThat(Optional.ofNullable(rows.get(key)).map(value -> new String(value, UTF_8)))
          .isEqualTo(Optional.ofNullable(model.get(key)));
      String from = key.substring(0, 1 + random.nextInt(2));
      String to = Collections.max(List.of(from, anyKey()));
      int limit = 1 + random.nextInt(8);
      NavigableMap<String, String> range = model.subMap(from, true, to, false);
      assertThat(entries(rows.ascending(from, to, limit)))
          .isEqualTo(range.entrySet().stream().limit(limit).toList());
      assertThat(entries(rows.descending(from, to, limit)))
          .isEqualTo(range.descendingMap().entrySet().stream().limit(limit).toList());
    }

    static List<Map.Entry<String, String>> entries(List<Rows.Row> found) {
      return found.stream()
          .map(row -> Map.entry(row.key(), new String(row.value(), UTF_8)))
          .toList();
    }

    void turn() {
      for (int left = random.nextInt(12); left > 0 && !rows.isFull(); left--) {
        change();
      }
      read();
      commit();
      for (int left = random.nextInt(4); left > 0; left--) {
        var _ = owner.runAny();
      }
    }

    void commit() {
      now += 400;
      int tag = history.lastKey() + 1;
      owner.store(rows.commit(now), tag);
      history.put(tag, new TreeMap<>(model));
    }

    /** The clock of the next owner may be behind. */
    void crash() {
      model = new TreeMap<>(requireNonNull(history.get(owner.crash())));
      now -= random.nextInt(2_000);
      rows = owner.open(now);
      compareAll();
    }

    void compareAll() {
      assertThat(entries(rows.ascending("", "z", 10_000))).isEqualTo(List.copyOf(model.entrySet()));
    }

    void settle() {
      for (int round = 0; round < 60; round++) {
        commit();
        owner.runAll();
      }
    }

    /** The values in all pages. */
    Set<String> stored() {
      Set<String> found = new HashSet<>();
      owner.pages.values().stream().filter(page -> page.length > 0).forEach(page -> {
        try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(page))) {
          java.util.regex.Pattern.compile("value\\d+;")
              .matcher(new String(in.readAllBytes(), UTF_8))
              .results()
              .forEach(each -> found.add(each.group()));
        } catch (IOException impossible) {
          throw new UncheckedIOException(impossible);
        }
      });
      return found;
    }
  }

  @Test
  void the_rows_equal_the_model_through_crashes_and_the_work_of_former_owners() {
    for (int seed = 0; seed < SimulationSize.of(100); seed++) {
      Trial trial = new Trial(seed);
      for (int turn = 0; turn < 1_500; turn++) {
        trial.turn();
        if (trial.random.nextInt(120) == 0) {
          trial.crash();
        } else if (trial.random.nextInt(60) == 0) {
          trial.owner.untilFailure = trial.random.nextInt(5);
        } else if (trial.random.nextInt(500) == 0) {
          trial.now += DAY;
        }
      }
      trial.compareAll();
    }
  }

  @Test
  void a_crash_at_any_write_loses_no_row_and_leaves_no_deleted_value_after_a_day() {
    int step = 100 / Math.min(100, SimulationSize.of(100));
    for (int write = 0; write < 700; write += step) {
      Trial trial = new Trial(1);
      trial.owner.untilFailure = write;
      while (trial.owner.untilFailure >= 0) {
        trial.turn();
      }
      trial.owner.runAll();
      trial.crash();
      trial.settle();
      for (int day = 0; day < 2; day++) {
        trial.now += DAY;
        trial.settle();
      }

      trial.compareAll();
      assertThat(trial.model.values()).containsAll(trial.stored());
      assertThat(trial.rows.upkeepAt()).as("idle rows do no work").isEmpty();
    }
  }

  @Test
  void a_scan_passes_many_deletions_only_once() {
    Trial trial = new Trial(1);
    for (int at = 0; at < 1_200; at++) {
      if (at < 700) {
        trial.rows.insert("k" + (1_000 + at), new byte[1]);
      } else {
        trial.rows.delete("k" + (300 + at));
      }
      trial.commit();
      trial.owner.runAll();
    }
    assertThat(requireNonNull(trial.rows.first("k", "l")).key()).isEqualTo("k1500");

    // Any page that a further scan reads for the deleted keys is missing.
    trial.rows.close();
    Map<String, byte[]> all = new HashMap<>(trial.owner.pages);
    trial.owner.pages.clear();
    assertThat(trial.rows.first("k", "k1500")).isNull();
    trial.owner.pages.putAll(all);
    trial.rows.insert("k1200", new byte[1]);
    assertThat(requireNonNull(trial.rows.first("k", "l")).key()).isEqualTo("k1200");
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void a_lost_or_damaged_page_is_reported_and_its_loss_changes_only_doubtful_rows(boolean damaged) {
    for (int seed = 0; seed < SimulationSize.of(100); seed++) {
      Trial trial = new Trial(seed);
      for (int turn = 0; turn < 400; turn++) {
        trial.turn();
      }
      trial.settle();
      trial.owner.makeDurable();
      List<String> names = trial.owner.pages.keySet().stream()
          .filter(name -> !name.startsWith("log/"))
          .toList();
      String name = names.get(trial.random.nextInt(names.size()));
      byte[] page = requireNonNull(trial.owner.pages.remove(name));
      if (damaged) {
        page[page.length / 2] ^= 1;
        trial.owner.pages.put(name, page);
      }

      assertThatThrownBy(() -> trial.owner.open(trial.now).ascending("", "z", 10_000))
          .isInstanceOfSatisfying(
              LostPageException.class, lost -> assertThat(lost.page()).isEqualTo(name));
      PagedRows rows = trial.owner.open(trial.now);
      rows.acceptLoss(false, doubtful -> {
        rows.ascending("", "z", 10_000).stream()
            .map(Rows.Row::key)
            .filter(doubtful)
            .forEach(rows::delete);
        trial.model.keySet().removeIf(doubtful);
      });
      trial.owner.store(rows.snapshot(), 0);
      trial.owner.makeDurable();
      trial.rows = trial.owner.open(trial.now);
      trial.settle();
      trial.compareAll();
    }
  }
}
