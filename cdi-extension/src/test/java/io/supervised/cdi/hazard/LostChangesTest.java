package io.supervised.cdi.hazard;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.supervised.AcceptUnsafe;
import io.supervised.AfterRestore;
import io.supervised.BeforeLastSnapshot;
import io.supervised.ChildContext;
import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Run;
import io.supervised.Scheduled;
import io.supervised.Stateful;
import io.supervised.Supervised;
import io.supervised.SupervisedEntity;
import io.supervised.cdi.Application;
import io.supervised.engine.testing.TestPorts;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The wrong beans share one deployment, and so do the right ones that resemble them. */
@SuppressWarnings({
  "NullAway",
  "UnusedVariable",
  "UnusedMethod",
  "AssignmentExpression",
  "UnnecessaryLambda"
})
@Tag("proves:lost-changes")
class LostChangesTest {

  static class Tally {
    int count;
    transient int hash;

    void add() {
      count++;
    }

    int cachedHash() {
      return hash == 0 ? (hash = 31 + count) : hash;
    }
  }

  abstract static class Audited {
    private String editor;

    protected void setEditor(String name) {
      editor = name;
    }
  }

  @SupervisedEntity
  static class Forgetful extends Audited {
    @Keep
    long cents;

    private boolean paid;
    private int inLambda;
    private int inInnerClass;
    private final List<String> lines = new ArrayList<>();
    private final Set<String> tags = ConcurrentHashMap.newKeySet();
    private final Map<String, List<String>> notes = new HashMap<>();
    private final AtomicLong visits = new AtomicLong();
    private final int[] slots = new int[3];
    private final Tally tally = new Tally();
    private final List<String> gifts = new ArrayList<>();
    private String status;
    private List<String> coupons;

    @PostConstruct
    void begin() {
      status = "new";
      coupons = new ArrayList<>();
    }

    @PreDestroy
    void end() {
      lines.clear();
    }

    void pay(List<String> items) {
      status = "paid";
      coupons.add("next");
      Collections.addAll(gifts, "pen");
      paid = true;
      setEditor("ada");
      items.forEach(item -> inLambda++);
      items.forEach(lines::add);
      getTags().add("paid");
      notes.computeIfAbsent("ada", first -> new ArrayList<>()).add("paid");
      visits.incrementAndGet();
      slots[0] = 1;
      tally.add();
      new Object() {
        void count() {
          inInnerClass++;
        }
      }.count();
    }

    Set<String> getTags() {
      return tags;
    }
  }

  @Supervised
  static class Basket implements Stateful<List<String>> {
    private List<String> items = new ArrayList<>();
    private int discount;

    void apply(int percent) {
      discount = percent;
    }

    @ReadOnly
    String take() {
      return items.removeLast();
    }

    @Override
    public List<String> snapshot() {
      return List.copyOf(items);
    }

    @Override
    public void restore(List<String> kept) {
      items = new ArrayList<>(kept);
    }
  }

  interface Checked {
    @ReadOnly
    void inherited();
  }

  @SupervisedEntity
  static class Voucher implements Checked {
    @Keep
    int uses;

    @Keep
    boolean seen;

    @Keep
    List<Tally> tallies = new ArrayList<>();

    @ReadOnly
    boolean direct() {
      return uses++ == 0;
    }

    @ReadOnly
    void bySetter() {
      setSeen(true);
    }

    @ReadOnly
    void byElement() {
      for (Tally each : tallies) {
        each.add();
      }
    }

    @ReadOnly
    void byStream() {
      tallies.stream().findFirst().orElseThrow().count++;
    }

    @ReadOnly
    void byFunction() {
      tallies.forEach(Tally::add);
    }

    @ReadOnly
    List<Tally> drain() {
      List<Tally> all = tallies;
      tallies = new ArrayList<>();
      return all;
    }

    @ReadOnly
    void byHelper() {
      order(tallies);
    }

    @Override
    public void inherited() {
      uses = 0;
    }

    void setSeen(boolean value) {
      seen = value;
    }

    private static void order(List<Tally> all) {
      all.sort(Comparator.comparingInt(each -> each.count));
    }
  }

  @Supervised
  static class Copier {
    @Keep
    int page;

    @Run
    void copy() {
      page++;
    }
  }

  @Test
  void one_deployment_names_each_field_and_method() {
    String refusal = catchThrowable(() -> Application.start(
                TestPorts.draw(),
                Map.of(),
                Forgetful.class,
                Basket.class,
                Voucher.class,
                Copier.class)
            .close())
        .getMessage();
    assertThat(matches(refusal, "SUPV08640: \\S+ changes the field \\w+\\.(\\w+)"))
        .containsOnly(
            "paid",
            "editor",
            "inLambda",
            "inInnerClass",
            "lines",
            "tags",
            "notes",
            "visits",
            "slots",
            "tally",
            "gifts",
            "status",
            "coupons",
            "discount");
    assertThat(matches(refusal, "SUPV08641: The @ReadOnly method \\S+\\.(\\w+)\\("))
        .containsOnly(
            "direct",
            "bySetter",
            "byElement",
            "byStream",
            "byFunction",
            "drain",
            "byHelper",
            "inherited",
            "take");
    assertThat(matches(refusal, "SUPV08642: The @Run method \\S+\\.(\\w+)\\("))
        .containsOnly("copy");
    assertThat(refusal).contains("'@Keep boolean paid'", "'transient boolean paid'");
  }

  private static List<String> matches(String text, String pattern) {
    return Pattern.compile(pattern)
        .matcher(text)
        .results()
        .map(found -> found.group(1))
        .toList();
  }

  @Dependent
  static class Journal extends Tally {}

  record Client(Journal journal) {
    void send() {
      journal.add();
    }
  }

  @SupervisedEntity
  static class Meter {
    private static final List<String> SHARED = new ArrayList<>();

    @Inject
    ChildContext self;

    @Keep
    List<Integer> readings = new ArrayList<>();

    @Keep
    List<Meter> parts = new ArrayList<>();

    @Keep
    Tally tally = new Tally();

    @Keep
    int reads;

    @Keep
    List<String> remarks;

    private final Journal journal;
    private final Client client;
    private Map<String, Integer> rates;
    private boolean closed;
    private final List<String> shared = SHARED;
    private final List<Integer> buffer = new ArrayList<>();
    private final Map<Integer, Integer> positions = new HashMap<>();
    private long sum;
    private transient @Nullable String label;
    private @Nullable Scheduled flush;
    private final AtomicReference<Object> scale = new AtomicReference<>();

    @Inject
    Meter(Journal journal) {
      this.journal = Objects.requireNonNull(journal);
      this.client = new Client(journal);
    }

    Meter() {
      journal = null;
      client = null;
    }

    @PostConstruct
    void load() {
      rates = new HashMap<>(Map.of("day", 1));
    }

    @PreDestroy
    void end() {
      close();
    }

    private void close() {
      closed = true;
    }

    @ReadOnly
    List<String> lazyList() {
      if (remarks == null) {
        remarks = new ArrayList<>();
      }
      return remarks;
    }

    @AfterRestore(onRollback = true)
    void rebuild() {
      sum = readings.stream().mapToLong(Integer::longValue).sum();
      positions.clear();
    }

    @BeforeLastSnapshot
    void flush() {
      readings.addAll(buffer);
      buffer.clear();
    }

    void record(int value) {
      buffer.add(value);
      sum += value;
      positions.put(value, readings.size());
      journal.add();
      client.send();
      rates.put("night", 2);
      shared.add("recorded");
      flush = self.schedule(Duration.ofHours(1), () -> {});
    }

    @ReadOnly
    String lazyLabel() {
      return label == null ? (label = "sum " + sum) : label;
    }

    /** What Lombok generates for {@code @Getter(lazy = true) private final String scale}. */
    @SuppressWarnings("ReferenceEquality")
    public String getScale() {
      Object value = scale.get();
      if (value == null) {
        synchronized (scale) {
          value = scale.get();
          if (value == null) {
            String actualValue = System.getProperty("file.encoding");
            value = actualValue == null ? scale : actualValue;
            scale.set(value);
          }
        }
      }
      return (String) (value == scale ? null : value);
    }

    @ReadOnly
    List<Integer> sortedCopy() {
      List<Integer> copy = new ArrayList<>(readings);
      copy.sort(null);
      return copy;
    }

    @Keep
    BitSet seats = new BitSet();

    @ReadOnly
    int freeSeats() {
      BitSet row = seats.get(0, 5);
      row.flip(0, 5);
      return row.cardinality();
    }

    @ReadOnly
    int hashOfValue() {
      return tally.cachedHash();
    }

    @ReadOnly
    void callsOtherEntities() {
      for (Meter part : parts) {
        part.count(true);
        part.reset();
      }
      parts.forEach(Meter::reset);
    }

    @ReadOnly
    void schedulesTask() {
      self.schedule(Duration.ofHours(1), () -> reads++);
    }

    @ReadOnly
    int dryRun() {
      return count(false);
    }

    @ReadOnly
    @AcceptUnsafe("SUPV08641")
    int accepted() {
      return ++reads;
    }

    int count(boolean commits) {
      return commits ? ++reads : reads + 1;
    }

    void reset() {
      reads = 0;
    }
  }

  @Supervised
  static class Cache {
    private final Map<String, String> values = new HashMap<>();

    void put(String key) {
      values.put(key, key);
    }
  }

  @Supervised(autoStart = false)
  static class Backfill {
    @Inject
    ChildContext self;

    @Keep
    int page;

    private int polls;
    private final Runnable save = () -> self.checkpoint();

    @Run
    void copy() {
      polls++;
      page++;
      save.run();
    }
  }

  @Supervised(autoStart = false, durability = Durability.EVERY)
  static class Sampler {
    @Keep
    int samples;

    @Run
    void sample() {
      samples++;
    }
  }

  @Test
  void derived_fields_caches_and_resources_deploy() {
    try (Application application = Application.start(
        TestPorts.draw(),
        Map.of(),
        Meter.class,
        Journal.class,
        Cache.class,
        Backfill.class,
        Sampler.class)) {
      Meter meter = application.supervisor().entities(Meter.class).get(1);
      meter.record(7);
      assertThat(meter.lazyLabel()).isEqualTo("sum 7");
    }
  }
}
