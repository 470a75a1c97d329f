package io.supervised.junit;

import static java.time.temporal.ChronoUnit.MINUTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.AfterRestore;
import io.supervised.ChildContext;
import io.supervised.DeliveryPolicy;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.Reminder;
import io.supervised.SupervisedEntity;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Reminders that repeat by a cron expression, or at a period from a first time. */
@Tag("nodes")
@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = ScheduledRemindersTest.Subscription.class,
    settings = "supervised.segments=16")
class ScheduledRemindersTest {
  private static final ZoneId KATHMANDU = ZoneId.of("Asia/Kathmandu");
  private static final Duration DAY = Duration.ofDays(1);
  private static final Set<String> FAILING = ConcurrentHashMap.newKeySet();

  @SupervisedEntity(passivateAfter = "10m")
  @DeliveryPolicy(maxAttempts = 1)
  static class Subscription {
    @Inject
    ChildContext self;

    @Keep
    private Instant first;

    @Keep
    private String expression;

    @Keep
    private List<Instant> fired = new ArrayList<>();

    Instant now() {
      return self.now();
    }

    void from(Instant time) {
      first = time;
      self.remindEvery("due", time, DAY, "due");
    }

    void by(String cron) {
      expression = cron;
      self.remindByCron("due", cron, KATHMANDU, "due");
    }

    @AfterRestore
    void declareAgain() {
      if (first != null) {
        from(first);
      } else if (expression != null) {
        by(expression);
      }
    }

    void cancel() {
      expression = null;
      self.cancelReminder("due");
    }

    @Receive
    void on(String due) {
      if (FAILING.contains(self.id())) {
        throw new IllegalStateException("not today");
      }
      fired.add(self.now());
    }

    @ReadOnly
    List<Instant> fired() {
      return fired;
    }

    @ReadOnly
    List<Reminder> reminders() {
      return self.reminders();
    }
  }

  private static Entities<Subscription> subscriptions(TestCluster cluster) {
    return cluster.node(0).supervisor().entities(Subscription.class);
  }

  /** Moves to noon in Kathmandu, so that no test begins close to a due time. */
  private static Subscription atNoon(TestCluster cluster, String id) {
    Subscription subscription = subscriptions(cluster).get(id);
    Instant now = subscription.now();
    cluster.advanceTime(Duration.between(
        now, now.atZone(KATHMANDU).plusDays(1).with(LocalTime.NOON).toInstant()));
    return subscription;
  }

  private static Instant morning(Instant today, int daysLater) {
    return today.atZone(KATHMANDU).plusDays(daysLater).with(LocalTime.of(7, 30)).toInstant();
  }

  private static List<Instant> minutes(Subscription subscription) {
    return subscription.fired().stream().map(time -> time.truncatedTo(MINUTES)).toList();
  }

  @Test
  void a_cron_reminder_keeps_ranges_that_wrap(TestCluster cluster) {
    Subscription subscription = atNoon(cluster, "nightly");
    Instant morning = morning(subscription.now(), 1);
    subscription.by("30 19-7/12 * * SUN-SAT");

    cluster.elapse(DAY);

    assertThat(minutes(subscription)).containsExactly(morning.minus(Duration.ofHours(12)), morning);
    subscription.cancel();
  }

  @Test
  void a_cron_reminder_wakes_its_entity_at_each_time_in_its_zone_until_it_is_cancelled(
      TestCluster cluster) {
    Subscription subscription = atNoon(cluster, "daily");
    Instant start = subscription.now();
    subscription.by("30 7 * * *");

    cluster.elapse(Duration.ofDays(3));

    assertThat(minutes(subscription))
        .containsExactly(morning(start, 1), morning(start, 2), morning(start, 3));
    subscription.cancel();
    cluster.elapse(Duration.ofDays(3));
    assertThat(subscription.fired()).hasSize(3);
  }

  @Test
  void a_cron_reminder_fires_once_after_an_outage_and_resumes_after_it_was_parked(
      TestCluster cluster) {
    Subscription subscription = atNoon(cluster, "interrupted");
    Instant start = subscription.now();
    subscription.by("30 7 * * *");

    cluster.advanceTime(Duration.ofDays(5));
    assertThat(subscription.fired()).hasSize(1);
    FAILING.add("interrupted");
    cluster.elapse(Duration.ofDays(2));
    assertThat(subscription.reminders()).singleElement().matches(Reminder::parked);
    FAILING.clear();
    cluster.elapse(Duration.ofDays(2));

    assertThat(minutes(subscription)).hasSize(3).endsWith(morning(start, 8), morning(start, 9));
    subscription.cancel();
  }

  @Test
  void a_period_counts_from_the_first_time_and_an_activation_repeats_no_occurrence(
      TestCluster cluster) {
    Subscription future = atNoon(cluster, "future");
    Subscription past = subscriptions(cluster).get("past");
    Instant start = future.now();
    future.from(morning(start, 2));
    past.from(morning(start, -10));

    cluster.elapse(Duration.ofDays(3));

    assertThat(minutes(future)).containsExactly(morning(start, 2), morning(start, 3));
    assertThat(minutes(past))
        .hasSize(4)
        .endsWith(morning(start, 1), morning(start, 2), morning(start, 3));
    List.of("future", "past").forEach(subscriptions(cluster)::delete);
  }

  @Test
  void an_unusable_schedule_is_refused(TestCluster cluster) {
    Subscription subscription = subscriptions(cluster).get("refused");

    for (String expression : List.of("daily", "0 0 3 * * *", "61 * * * *", "0 0 30 2 *")) {
      assertThatThrownBy(() -> subscription.by(expression)).hasMessageContaining("SUPV07420");
    }
    assertThatThrownBy(() -> subscription.from(Instant.MIN)).hasMessageContaining("SUPV07423");
    assertThat(subscription.reminders()).isEmpty();
  }
}
