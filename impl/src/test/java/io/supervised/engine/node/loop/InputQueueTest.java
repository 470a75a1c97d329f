package io.supervised.engine.node.loop;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Token;
import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.NodeId;
import io.supervised.engine.core.message.GrantId;
import io.supervised.engine.core.message.Input.Event;
import io.supervised.engine.core.message.Input.Leave;
import io.supervised.engine.core.message.Input.Received;
import io.supervised.engine.core.message.Input.RetryDue;
import io.supervised.engine.core.message.Input.SegmentClosed;
import io.supervised.engine.core.message.Input.SegmentOpened;
import io.supervised.engine.core.message.Input.Tick;
import io.supervised.engine.core.message.Message.Held;
import io.supervised.engine.core.message.Message.Refuse;
import io.supervised.engine.core.message.Message.Release;
import io.supervised.engine.core.message.Message.Renew;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class InputQueueTest {

  private static final NodeId NEIGHBOUR = new NodeId(new UUID(0, 7));
  private static final int SEGMENT = 3;
  private static final Token TOKEN = new Token(1, "p", 1, 0);

  private final InputQueue inbox = new InputQueue();

  @Test
  void inputs_are_taken_in_arrival_order() throws InterruptedException {
    inbox.add(message(1));
    inbox.add(new Tick());
    inbox.add(message(2));
    assertThat(inbox.take()).isEqualTo(message(1));
    assertThat(inbox.take()).isEqualTo(new Tick());
    assertThat(inbox.take()).isEqualTo(message(2));
  }

  @Test
  void segment_events_have_the_lowest_priority_and_keep_their_order() throws InterruptedException {
    Event opened = new SegmentOpened(SEGMENT, TOKEN);
    Event closed = new SegmentClosed(SEGMENT, TOKEN, 5);
    Event due = new RetryDue(SEGMENT, TOKEN);
    inbox.add(opened);
    inbox.add(closed);
    inbox.add(due);
    inbox.add(message(1));
    inbox.add(new Leave());
    assertThat(inbox.take()).isEqualTo(message(1));
    assertThat(inbox.take()).isEqualTo(new Leave());
    assertThat(inbox.take()).isEqualTo(opened);
    inbox.add(new Tick());
    assertThat(inbox.take()).isEqualTo(new Tick());
    assertThat(inbox.take()).isEqualTo(closed);
    assertThat(inbox.take()).isEqualTo(due);
  }

  @Test
  void ticks_that_arrive_faster_than_they_are_processed_delay_no_other_input()
      throws InterruptedException {
    Event opened = new SegmentOpened(SEGMENT, TOKEN);
    inbox.add(opened);
    inbox.add(new Tick());
    inbox.add(new Tick());
    inbox.add(message(1));

    assertThat(inbox.take()).isEqualTo(new Tick());
    inbox.add(new Tick());
    assertThat(inbox.take()).isEqualTo(message(1));
    assertThat(inbox.take()).isEqualTo(opened);
    inbox.add(new Tick());
    assertThat(inbox.take()).isEqualTo(new Tick());
  }

  @Test
  void a_repeated_message_and_a_later_renewal_take_the_place_of_the_queued_one()
      throws InterruptedException {
    Received other = new Received(new NodeId(new UUID(0, 8)), renewal(1).message());
    List.of(renewal(1), message(1), other, message(1), renewal(2), message(2)).forEach(inbox::add);

    assertThat(List.of(inbox.take(), inbox.take(), inbox.take(), inbox.take()))
        .containsExactly(renewal(2), message(1), other, message(2));
  }

  @Test
  void ticks_leave_time_for_segment_events_but_are_not_starved_by_them()
      throws InterruptedException {
    for (int segment = 0; segment < 3 * InputQueue.INPUTS_PER_TICK; segment++) {
      inbox.add(new SegmentClosed(segment, TOKEN, 5));
    }
    List<Integer> ticks = new ArrayList<>();
    for (int turn = 0; ticks.size() < 3; turn++) {
      inbox.add(new Tick()); // the node is so slow that one arrives during each input
      if (inbox.take() instanceof Tick) {
        ticks.add(turn);
      }
    }

    int period = InputQueue.INPUTS_PER_TICK + 1;
    assertThat(ticks).containsExactly(0, period, 2 * period);
  }

  @Test
  void reports_about_single_segments_are_combined_and_delay_no_renewal()
      throws InterruptedException {
    Received other = new Received(new NodeId(new UUID(0, 8)), held(3).message());
    List.of(held(1), released(4), held(2), other, released(5), renewal(1)).forEach(inbox::add);

    assertThat(List.of(inbox.take(), inbox.take(), inbox.take(), inbox.take()))
        .containsExactly(renewal(1), held(1, 2), released(4, 5), other);
  }

  private static Received held(int... segments) {
    return new Received(NEIGHBOUR, new Held(Epoch.NONE, grants(segments)));
  }

  private static Received released(int... segments) {
    return new Received(NEIGHBOUR, new Release(Epoch.NONE, grants(segments)));
  }

  private static SortedMap<Integer, GrantId> grants(int... segments) {
    SortedMap<Integer, GrantId> grants = new TreeMap<>();
    IntStream.of(segments).forEach(each -> grants.put(each, new GrantId(Epoch.NONE, each)));
    return grants;
  }

  private static Received renewal(long number) {
    return new Received(NEIGHBOUR, new Renew(Epoch.NONE, number, false, 0, true));
  }

  @Test
  void a_full_queue_drops_only_messages() throws InterruptedException {
    for (int number = 0; number < InputQueue.MAX_MESSAGES + 5; number++) {
      inbox.add(message(number));
    }
    inbox.add(new Leave());
    inbox.add(new SegmentOpened(SEGMENT, TOKEN));
    for (int number = 0; number < InputQueue.MAX_MESSAGES; number++) {
      assertThat(inbox.take()).isEqualTo(message(number));
    }
    assertThat(inbox.take()).isEqualTo(new Leave());
    assertThat(inbox.take()).isEqualTo(new SegmentOpened(SEGMENT, TOKEN));
    inbox.add(message(-1));
    assertThat(inbox.take()).isEqualTo(message(-1));
  }

  @Test
  void a_waiting_thread_receives_the_next_input() throws Exception {
    ExecutorService waiting = Executors.newSingleThreadExecutor();
    try {
      Callable<Event> taking = inbox::take;
      Future<Event> taken = waiting.submit(taking);
      inbox.add(message(1));
      assertThat(taken.get(SOON.toSeconds(), SECONDS)).isEqualTo(message(1));
    } finally {
      waiting.shutdownNow();
    }
  }

  private static Event message(int number) {
    return new Received(NEIGHBOUR, new Refuse("number " + number));
  }
}
