package io.supervised.engine.segment;

import static org.assertj.core.api.Assertions.as;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.supervised.Restart;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.segment.Registrar.Kind;
import io.supervised.engine.testing.LogCapture;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** An entry that a newer version wrote in an unknown format is left unchanged. */
class UnreadableEntryTest {

  @Test
  void a_declared_child_does_not_start() {
    LogCapture log = new LogCapture();
    try {
      SegmentFixture fixture = fixture("x", new DeclaredChild("x", SampleEntries.declared(), 0));
      assertThat(fixture.trace).containsExactly("opened");
      assertThat(fixture.segment.lacks("x")).isFalse();
      fixture.segment.refreshed(Map.of("x", ChildEntry.unreadable()));
      assertThat(log.with("SUPV00356")).singleElement(as(STRING)).contains("WARN", "'x'");
    } finally {
      log.close();
    }
  }

  @Test
  void commands_are_unsettled_and_nothing_is_written() {
    SegmentFixture fixture = fixture("x");
    assertThat(fixture.start("x", 1, "EUR").kind()).isEqualTo(Kind.UNSETTLED);
    assertThat(fixture.terminate("x", 2).kind()).isEqualTo(Kind.UNSETTLED);
    assertThat(fixture.restart("x", 3).kind()).isEqualTo(Kind.UNSETTLED);
    assertThat(fixture.place("x", 70).kind()).isEqualTo(Kind.UNSETTLED);
    assertThat(fixture.move("x", 4, 70, "node=b").kind()).isEqualTo(Kind.UNSETTLED);
    assertThat(fixture.moved("x", 4).kind()).isEqualTo(Kind.UNSETTLED);
    assertThat(fixture.refer("x", 70, 1).kind()).isEqualTo(Kind.UNSETTLED);
    assertThat(fixture.writes).isEmpty();
    assertThat(fixture.start("y", 5, "EUR").isPending()).isTrue(); // other names are not affected
  }

  @Test
  void placement_groups_are_not_created() {
    SegmentFixture fixture = fixture(RegistryKey.GROUPS);
    assertThat(fixture.group("node=b").kind()).isEqualTo(Kind.UNSETTLED);
    assertThat(fixture.writes).isEmpty();
  }

  @Test
  void a_running_child_stops_and_restarts_once_its_entry_is_readable() {
    SegmentFixture fixture = SegmentFixture.started("x");
    fixture.segment.superseded("x", ChildEntry.unreadable());
    assertThat(fixture.trace).endsWith("stop x");
    assertThat(fixture.writes).isEmpty();
    fixture.segment.superseded("x", SampleEntries.ranElsewhere(Restart.PERMANENT));
    assertThat(fixture.trace).endsWith("start x EUR");
  }

  @Test
  void a_termination_by_the_newer_version_takes_effect() {
    SegmentFixture fixture = fixture("x", new DeclaredChild("x", SampleEntries.declared(), 0));
    var later = SampleEntries.version(2, 1);
    ChildEntry ended = new ChildEntry(new DesiredState.Ended(new UUID(0, 2)), later, later, null);
    fixture.segment.superseded("x", ended);
    assertThat(fixture.segment.lacks("x")).isTrue();
    assertThat(fixture.start("x", 1, "EUR").isPending()).isTrue();
  }

  private static SegmentFixture fixture(String unread, DeclaredChild... declared) {
    SegmentFixture fixture = new SegmentFixture(1, declared);
    fixture.registry.put(unread, ChildEntry.unreadable());
    return fixture.open();
  }
}
