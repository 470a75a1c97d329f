package io.supervised.engine.admin;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.Token;
import io.supervised.engine.base.format.GoldenFile;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The events that nodes exchange as text. */
@Tag("proves:rolling-upgrade")
class EventGoldenTest {

  @Test
  void events_have_the_released_text() {
    new GoldenFile("events")
        .assertProducedBy(Stream.of(
                EventRecorder.NODE_DOWN,
                EventRecorder.LEAVING,
                EventRecorder.QUORUM_LOST,
                EventRecorder.QUORUM_REGAINED,
                EventRecorder.PAUSED,
                EventRecorder.RESUMED)
            .map(kind -> new RecentEvents.RecordedEvent(
                1,
                Instant.ofEpochMilli(2),
                kind,
                Optional.of("cart"),
                "north",
                "detail",
                new Token(3, "p", 4, 5)))
            .map(event -> GoldenFile.line("event", EventLine.of(event).getBytes(UTF_8))));
  }
}
