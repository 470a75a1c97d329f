package io.supervised.job;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static io.supervised.job.Scripts.awaited;
import static io.supervised.job.Scripts.resultOf;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Callback;
import io.supervised.CallerIdentity;
import io.supervised.ChildContext;
import io.supervised.Creates;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.UnitOfWork;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import io.supervised.spi.CallContextPropagator;
import io.supervised.spi.Relay;
import jakarta.annotation.security.RolesAllowed;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The user of a callback, and the receivers that get one. */
@Tag("nodes")
@Tag("proves:jobs")
@SupervisedCluster(
    nodes = 2,
    discovery = false,
    beans = {
      Jobs.class,
      CallbacksTest.Label.class,
      CallbacksTest.Tenants.class,
      CallbacksTest.Desk.class,
      CallbacksTest.Parcel.class,
      CallbacksTest.Receipt.class,
      CallbacksTest.Forwarder.class
    })
class CallbacksTest {

  record Ended(String what) {}

  @JobQueue
  static class Label implements JobHandler<String, String> {
    @Override
    public String run(String address, JobContext job) {
      return address;
    }
  }

  @ApplicationScoped
  static class Tenants implements CallContextPropagator {
    static final ThreadLocal<@Nullable String> CURRENT = new ThreadLocal<>();

    @Override
    public String name() {
      return "tenant";
    }

    @Override
    public @Nullable String capture() {
      return CURRENT.get();
    }

    @Override
    public Scope restore(@Nullable String value) {
      String outer = CURRENT.get();
      CURRENT.set(value);
      return () -> CURRENT.set(outer);
    }
  }

  @SupervisedEntity
  static class Desk {
    @Inject
    CallerIdentity caller;

    @Keep
    List<String> heard = new ArrayList<>();

    @Receive
    @RolesAllowed("clerk")
    void on(Ended ended) {
      heard.add(ended.what() + " " + caller.name().orElse("nobody") + " " + Tenants.CURRENT.get());
    }

    @ReadOnly
    List<String> heard() {
      return heard;
    }
  }

  @SupervisedEntity(passivateAfter = "1m")
  static class Parcel {
    @Inject
    ChildContext self;

    @Inject
    Entities<Parcel> parcels;

    @Inject
    Jobs jobs;

    @Keep
    int endings;

    void ship() {
      jobs.of(Label.class)
          .submit(self.id(), "")
          .whenEnded(new Callback(parcels.child(self.id()), new Ended("job")));
    }

    @UnitOfWork
    void shipInUnit() {
      ship();
    }

    void shipAndVanish() {
      ship();
      parcels.delete(self.id());
    }

    @Receive
    void on(Ended ended) {
      endings++;
    }

    @ReadOnly
    int endings() {
      return endings;
    }
  }

  @SupervisedEntity
  static class Receipt {
    @Keep
    int endings;

    @Creates
    @Receive
    void on(Ended ended) {
      endings++;
    }

    @ReadOnly
    int endings() {
      return endings;
    }
  }

  @Relay
  @SupervisedEntity
  static class Forwarder {
    @Inject
    ChildContext self;

    @Inject
    Supervisor supervisor;

    @Keep
    int forwarded;

    void forward(String id) {
      forwarded++;
      self.sendReliably(supervisor.entities(Parcel.class).child(id), new Ended("relayed"));
      self.sendReliably(supervisor.entities(Receipt.class).child(id), new Ended("relayed"));
    }
  }

  private TestCluster cluster;
  private TestNode node;
  private WorkQueue<String, String> queue;
  private Entities<Parcel> parcels;
  private Entities<Receipt> receipts;

  @BeforeEach
  void pause(TestCluster started) {
    cluster = started;
    node = cluster.node(0);
    queue = node.get(Jobs.class).of(Label.class);
    parcels = node.supervisor().entities(Parcel.class);
    receipts = node.supervisor().entities(Receipt.class);
    queue.pause();
  }

  private void as(String user, String role, String tenant, Runnable code) {
    Tenants.CURRENT.set(tenant);
    try {
      node.get(CallerIdentity.class).runAs(user, Set.of(role), code::run);
    } finally {
      Tenants.CURRENT.remove();
    }
  }

  @Test
  void a_callback_runs_as_the_user_who_has_registered_it() {
    Entities<Desk> desks = node.supervisor().entities(Desk.class);
    Job<String> succeeding = queue.submit("succeeding", "");
    Job<String> cancelled = queue.submit("cancelled", "");
    Batch<String, String> batch = queue.batch("batch").submit(List.of(""));
    as("ann", "clerk", "north", () -> {
      succeeding.whenEnded(new Callback(desks.child("1"), new Ended("succeeding")));
      cancelled.whenEnded(new Callback(desks.child("1"), new Ended("cancelled")));
      batch.whenEnded(new Callback(desks.child("1"), new Ended("batch")));
    });
    as(
        "eve",
        "guest",
        "south",
        () -> cancelled.whenEnded(new Callback(desks.child("2"), new Ended("denied"))));

    as("max", "clerk", "west", cancelled::cancel);
    queue.resume();
    resultOf(succeeding);
    awaited(batch.whenDone(SOON));
    as(
        "bob",
        "clerk",
        "east",
        () -> succeeding.whenEnded(new Callback(desks.child("1"), new Ended("late"))));
    cluster.awaitDeliveries();

    assertThat(desks.get("1").heard())
        .containsExactlyInAnyOrder(
            "succeeding ann north", "cancelled ann north", "batch ann north", "late bob east");
    assertThat(desks.get("2").heard()).isEmpty();
  }

  @Test
  void a_callback_revives_no_deleted_entity() {
    parcels.get("plain").ship();
    parcels.get("unit").shipInUnit();
    parcels.get("vanishing").shipAndVanish();
    assertThat(parcels.get("batch").endings()).isZero();
    Batch<String, String> batch = queue.batch("batch").submit(List.of(""));
    batch.whenEnded(new Callback(parcels.child("batch"), new Ended("batch")));
    List.of("plain", "unit", "batch").forEach(parcels::delete);
    cluster.awaitDeliveries();

    queue.resume();
    List.of("plain", "unit", "vanishing").forEach(id -> resultOf(queue.job(id)));
    awaited(batch.whenDone(SOON));
    cluster.awaitDeliveries();

    assertThat(parcels.ids()).isEmpty();
  }

  @Test
  void a_callback_reaches_an_entity_that_is_new_passivated_or_created_again() {
    Job<String> job = queue.submit("job", "");
    job.whenEnded(new Callback(parcels.child("never-called"), new Ended("job")));
    parcels.get("passivated").ship();
    parcels.get("again").ship();
    parcels.delete("again");
    receipts.get("explicit").on(new Ended("first"));
    job.whenEnded(new Callback(receipts.child("explicit"), new Ended("job")));
    receipts.delete("explicit");
    parcels.get("again").ship();
    cluster.elapse(Duration.ofMinutes(5));
    assertThat(node.supervisor().whereIs(parcels.child("passivated").name())).isEmpty();

    queue.resume();
    List.of("job", "passivated", "again").forEach(id -> resultOf(queue.job(id)));
    cluster.awaitDeliveries();

    assertThat(List.of("never-called", "passivated", "again"))
        .allSatisfy(id -> assertThat(parcels.get(id).endings()).isOne());
    assertThat(receipts.get("explicit").endings()).isOne();
  }

  @Test
  void the_message_of_any_relay_creates_its_receiver_only_explicitly() {
    Forwarder relay = node.supervisor().entities(Forwarder.class).get("1");
    assertThat(parcels.get("present").endings()).isZero();

    relay.forward("absent");
    relay.forward("present");
    cluster.awaitDeliveries();

    assertThat(parcels.ids()).containsExactly("present");
    assertThat(parcels.get("present").endings()).isOne();
    assertThat(receipts.ids()).containsExactlyInAnyOrder("absent", "present");
  }
}
