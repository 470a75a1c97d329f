package io.supervised.engine.call;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.call.frame.CallFrame;
import io.supervised.engine.call.frame.CallFrame.Beacon;
import io.supervised.engine.call.frame.CallFrame.Request;
import io.supervised.engine.call.frame.RefusalReason;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Counts what calls to many children cost while they wait for a failover, in simulated milliseconds. */
class WaitingCallsTest {

  private static final int WAIT_MILLIS = 3_000;

  private final SimulatedCaller caller = new SimulatedCaller();
  private int beacons;
  private int requests;
  private boolean serving;

  @ParameterizedTest
  @ValueSource(ints = {1_000, 10_000})
  void calls_to_a_silent_node_share_their_beacons_and_are_sent_with_its_reply(int calls) {
    caller.host = frame -> beacons += frame instanceof Beacon ? 1 : 0;
    callChildren(calls);
    caller.pass(WAIT_MILLIS);

    assertThat(beacons).isBetween(1, WAIT_MILLIS / 20 + 1);
    assertFewRetries(calls);

    caller.host = this::answer;
    serving = true;
    caller.pass(25);
    assertThat(List.of(caller.answered, requests)).containsOnly(calls);
  }

  @ParameterizedTest
  @ValueSource(ints = {1_000, 10_000})
  void calls_to_children_without_a_host_follow_the_first_that_finds_one(int calls) {
    caller.host = this::answer;
    caller.knowsHost = false;
    callChildren(calls);
    caller.pass(WAIT_MILLIS);
    assertFewRetries(calls);

    caller.knowsHost = true;
    serving = true;
    caller.pass(150);
    assertThat(caller.answered).isEqualTo(calls);
  }

  @ParameterizedTest
  @ValueSource(ints = {1_000, 10_000})
  void refused_calls_follow_the_first_that_is_answered(int calls) {
    caller.host = this::answer;
    callChildren(calls);
    caller.pass(WAIT_MILLIS);
    assertFewRetries(calls);
    assertThat(requests).isLessThan(8 * calls);

    serving = true;
    caller.pass(150);
    assertThat(caller.answered).isEqualTo(calls);
  }

  @Test
  void a_child_that_returns_is_called_within_a_second_although_many_others_stay_away() {
    caller.host = frame -> {
      serving = frame instanceof Request request
          && request.child().equals("child-9999")
          && caller.millis() > WAIT_MILLIS;
      answer(frame);
    };
    callChildren(10_000);

    caller.pass(WAIT_MILLIS + 1_050);

    assertThat(caller.answered).isOne();
  }

  @Test
  void a_single_waiting_call_is_retried_in_each_sweep() {
    caller.host = this::answer;
    callChildren(1);
    caller.pass(WAIT_MILLIS);

    serving = true;
    caller.pass(25);

    assertThat(caller.answered).isOne();
  }

  /** A retry asks for the host of its child two or three times. With a retry every 20 ms, each call would have 150. */
  private void assertFewRetries(int calls) {
    assertThat(caller.lookups).isLessThan(25 * calls);
  }

  private void callChildren(int calls) {
    IntStream.range(0, calls)
        .forEach(child -> caller.call("child-" + child, Duration.ofSeconds(5)));
  }

  private void answer(CallFrame frame) {
    if (frame instanceof Beacon) {
      caller.reply(new Beacon(false));
    } else if (frame instanceof Request request) {
      requests++;
      if (serving) {
        caller.answer(request);
      } else {
        caller.reply(new CallFrame.Refused(request.id(), RefusalReason.NOT_HERE, ""));
      }
    }
  }
}
