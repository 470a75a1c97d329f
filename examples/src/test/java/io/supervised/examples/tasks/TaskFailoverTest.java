package io.supervised.examples.tasks;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import hello.jobs.BackOffice;
import hello.jobs.Billing;
import hello.live.Poll;
import hello.saga.Offer;
import hello.saga.Trip;
import hello.shipping.Carrier;
import hello.shipping.LabelJob;
import hello.shipping.Parcel;
import io.supervised.Entities;
import io.supervised.job.Jobs;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import io.supervised.junit.TestNode;
import jakarta.inject.Singleton;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Flow;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks what the guides in {@code docs/tasks} say about the loss of a node. */
@Tag("nodes")
@SupervisedCluster(
    nodes = 2,
    discovery = false,
    beans = {
      Trip.class,
      Offer.class,
      Parcel.class,
      LabelJob.class,
      Jobs.class,
      TaskFailoverTest.HeldCarrier.class,
      Poll.class,
      Billing.class,
      TaskFailoverTest.RecordingOffice.class
    })
class TaskFailoverTest {

  @Singleton
  static class HeldCarrier extends Carrier {
    final BlockingQueue<String> keys = new LinkedBlockingQueue<>();
    final CountDownLatch answer = new CountDownLatch(1);

    @Override
    public String buyLabel(String key, String address) throws InterruptedException {
      keys.add(key);
      answer.await();
      return "TRACK-" + key;
    }
  }

  @Singleton
  static class RecordingOffice extends BackOffice {
    final List<LocalDate> billed = new CopyOnWriteArrayList<>();

    @Override
    public void writeInvoices(LocalDate day) {
      billed.add(day);
    }
  }

  @Test
  void interrupted_sagas_release_every_place(TestCluster cluster) {
    Entities<Offer> before = cluster.node(0).supervisor().entities(Offer.class);
    before.get("flight").setCapacity(30);
    before.get("hotel").setCapacity(10);
    TestNode host = cluster.nodeOf("offer/hotel");
    TestNode survivor = cluster.another(host);
    Entities<Offer> offers = survivor.supervisor().entities(Offer.class);
    Entities<Trip> trips = survivor.supervisor().entities(Trip.class);

    for (int trip = 0; trip < 20; trip++) {
      trips.get(trip).book(List.of("flight", "hotel"));
    }
    host.kill();
    cluster.elapse(Duration.ofMinutes(5));
    assertThat(offers.get("flight").free()).isEqualTo(20);
    assertThat(offers.get("hotel").free()).isZero();

    cluster.elapse(Duration.ofMinutes(15));
    assertThat(offers.get("flight").free()).isEqualTo(30);
    assertThat(offers.get("hotel").free()).isEqualTo(10);
  }

  @Test
  void an_interrupted_request_is_repeated_with_its_key(TestCluster cluster)
      throws InterruptedException {
    cluster.node(0).supervisor().entities(Parcel.class).get(1).ship("London");
    TestNode host = await()
        .atMost(SOON)
        .until(
            () -> cluster.nodes().stream()
                .filter(node -> !node.get(HeldCarrier.class).keys.isEmpty())
                .findAny(),
            Optional::isPresent)
        .orElseThrow();
    TestNode survivor = cluster.another(host);
    String key = host.get(HeldCarrier.class).keys.remove();

    host.kill();
    HeldCarrier carrier = survivor.get(HeldCarrier.class);
    Parcel parcel = survivor.supervisor().entities(Parcel.class).get(1);
    assertThat(carrier.keys.poll(SOON.toSeconds(), SECONDS)).isEqualTo(key);
    assertThat(parcel.progress().status()).isEqualTo(Parcel.Status.WAITING);

    carrier.answer.countDown();
    host.get(HeldCarrier.class).answer.countDown();
    cluster.elapse(Duration.ofMinutes(1));
    assertThat(parcel.progress())
        .isEqualTo(new Parcel.Progress(Parcel.Status.LABELLED, "TRACK-" + key));
  }

  @Test
  void a_browser_follows_a_remote_poll_across_a_failover(TestCluster cluster)
      throws InterruptedException {
    cluster.node(0).supervisor().entities(Poll.class).get("tea").vote("1", true);
    TestNode host = cluster.nodeOf("poll/tea");
    TestNode survivor = cluster.another(host);
    BlockingQueue<Poll.Result> browser = new LinkedBlockingQueue<>();
    CompletableFuture<Void> stream = new CompletableFuture<>();
    survivor
        .supervisor()
        .entities(Poll.class)
        .child("tea")
        .watch(Poll::result)
        .subscribe(new Browser(browser, stream));
    assertThat(browser.poll(SOON.toSeconds(), SECONDS)).isEqualTo(new Poll.Result(1, 0));

    host.kill();
    cluster.elapse(Duration.ofMinutes(1)); // lets the failover end
    survivor.supervisor().entities(Poll.class).get("tea").vote("2", true);
    assertThat(browser.poll(SOON.toSeconds(), SECONDS)).isEqualTo(new Poll.Result(2, 0));
    assertThat(stream).isNotDone();
  }

  private record Browser(BlockingQueue<Poll.Result> results, CompletableFuture<Void> ended)
      implements Flow.Subscriber<Poll.Result> {
    @Override
    public void onSubscribe(Flow.Subscription subscription) {
      subscription.request(Long.MAX_VALUE);
    }

    @Override
    public void onNext(Poll.Result result) {
      results.add(result);
    }

    @Override
    public void onError(Throwable failure) {
      ended.completeExceptionally(failure);
    }

    @Override
    public void onComplete() {
      ended.complete(null);
    }
  }

  @Test
  void billing_continues_with_the_next_day(TestCluster cluster) {
    TestNode host = cluster.nodeOf("billing");
    List<LocalDate> before = host.get(RecordingOffice.class).billed;
    List<LocalDate> after = cluster.another(host).get(RecordingOffice.class).billed;

    cluster.elapse(Duration.ofDays(1));
    host.kill();
    cluster.elapse(Duration.ofDays(1));

    assertThat(before).hasSize(1);
    assertThat(after).containsExactly(before.get(0).plusDays(1));
  }
}
