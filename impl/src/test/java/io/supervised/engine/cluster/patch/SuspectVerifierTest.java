package io.supervised.engine.cluster.patch;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jgroups.Address;
import org.jgroups.Event;
import org.jgroups.MergeView;
import org.jgroups.Message;
import org.jgroups.View;
import org.jgroups.protocols.SHARED_LOOPBACK;
import org.jgroups.stack.Protocol;
import org.jgroups.util.TimeScheduler3;
import org.jgroups.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The test runs the rounds of probes itself. */
class SuspectVerifierTest {

  private final Address ann = UUID.randomUUID();
  private final Address bob = UUID.randomUUID();
  private final SuspectVerifier verifier = new SuspectVerifier();
  private final List<Address> probed = new ArrayList<>();
  private final List<Address> convicted = new ArrayList<>();

  @BeforeEach
  void suspectAnn() {
    verifier.setDownProtocol(new Transport());
    verifier.setUpProtocol(new Membership());
    verifier.down(new Event(Event.VIEW_CHANGE, View.create(ann, 1, ann, bob)));
    verifier.up(new Event(Event.SUSPECT, List.of(ann)));
    rounds(SuspectVerifier.PROBES);
  }

  @Test
  void a_later_suspect_gets_all_its_probes() {
    verifier.up(new Event(Event.SUSPECT, List.of(bob)));
    rounds(SuspectVerifier.PROBES);

    assertThat(convicted).containsExactly(ann);
    assertThat(probed).filteredOn(bob::equals).hasSize(SuspectVerifier.PROBES);
  }

  @Test
  void an_answer_to_the_last_probe_clears_the_suspect() {
    verifier.unsuspect(ann);
    rounds(SuspectVerifier.PROBES + 1);

    assertThat(convicted).isEmpty();
  }

  @Test
  void probes_from_before_a_merge_do_not_count() {
    verifier.down(
        new Event(Event.VIEW_CHANGE, new MergeView(ann, 2, List.of(ann, bob), List.of())));
    rounds(SuspectVerifier.PROBES);

    assertThat(convicted).isEmpty();
  }

  @Test
  void a_suspect_is_reported_until_it_leaves_the_view() {
    rounds(SuspectVerifier.PROBES + 1);
    verifier.down(new Event(Event.VIEW_CHANGE, View.create(bob, 2, bob)));
    rounds(SuspectVerifier.PROBES + 1);

    assertThat(convicted).containsExactly(ann, ann);
  }

  @Test
  void a_watched_member_is_convicted_only_after_the_whole_silence() {
    verifier.unsuspect(ann);
    verifier.watch(bob::equals, Duration.ofMillis(3 * verifier.getTimeout()));

    rounds(3 * SuspectVerifier.PROBES);
    assertThat(convicted).isEmpty();

    rounds(1);
    assertThat(convicted).containsExactly(bob);
  }

  private void rounds(int count) {
    for (int round = 0; round < count; round++) {
      verifier.run();
    }
  }

  private final class Transport extends SHARED_LOOPBACK {

    Transport() {
      timer = new TimeScheduler3() {
        @Override
        public Future<?> schedule(Runnable task, long delay, TimeUnit unit, boolean blocks) {
          return new CompletableFuture<>();
        }
      };
      timer.stop();
    }

    @Override
    public Object down(Message probe) {
      return probed.add(probe.getDest());
    }

    @Override
    public Object down(Event event) {
      return null;
    }
  }

  private final class Membership extends Protocol {

    @Override
    public Object up(Event event) {
      return event.getType() == Event.SUSPECT && convicted.addAll(event.<List<Address>>arg());
    }
  }
}
