package io.supervised.engine.feature.unit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.base.format.GoldenFile;
import io.supervised.engine.call.frame.CallHeaders;
import io.supervised.engine.child.ledger.JoinedCall;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.child.unit.UnitRequest;
import io.supervised.engine.feature.unique.Claim;
import io.supervised.engine.feature.unique.ValueChange;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The requests, votes and claims of units of work, which nodes exchange as text. */
@Tag("proves:rolling-upgrade")
class UnitGoldenTest {

  private static final GoldenFile UNITS = new GoldenFile("units");
  private static final UnitId ID = new UnitId("account/zoë a", 1, new UUID(2, 3), 4);
  private static final CallHeaders JOINED = new CallHeaders(
      null, new JoinedCall(ID, true, 5, false, false), List.of("name", "value"), true);
  private static final List<Claim> CLAIMS =
      List.of(new Claim(6, "user/ü b", ID), new Claim(7, "user/c", ID));
  private static final List<UnitRequest> REQUESTS = List.of(
      new UnitRequest(UnitRequest.Kind.COMMIT, ID),
      new UnitRequest(UnitRequest.Kind.ABORT, ID),
      new UnitRequest(UnitRequest.Kind.ASK, ID),
      new UnitRequest(UnitRequest.Kind.DECIDE, ID, List.of("user/ü b", "user/c")));

  private static final Vote UNCHANGED = new Vote(
      "user/b",
      "result",
      false,
      List.of("user/c"),
      List.of(),
      List.of(
          new Footprint.Note(Footprint.Kind.LOOKED_UP, "user/c", ""),
          new Footprint.Note(Footprint.Kind.REPLAYED, "user/b", "digest")));

  private static final JoinedCall LOCKING = new JoinedCall(ID, false, 5, true, false);
  private static final JoinedCall WAITING = new JoinedCall(ID, false, 5, true, true);
  private static final Vote OBSERVING = new Vote(
      "user/b",
      "result",
      false,
      List.of(),
      List.of(),
      List.of(
          new Footprint.Note(Footprint.Kind.SAW_STATE, "user/c", "value version"),
          new Footprint.Note(Footprint.Kind.SAW_EXISTENCE, "user/d", "value ")));

  @Test
  void messages_have_the_released_text() {
    UNITS.assertProducedBy(Stream.concat(
        REQUESTS.stream().map(request -> line(request.kind().name(), request.text())),
        Stream.of(
            line("joined", JOINED.encode()),
            line("vote", vote()),
            line("unchanged", (List<?>) UNCHANGED.encode()),
            line("locking", LOCKING.text()),
            line("observing", (List<?>) OBSERVING.encode()),
            line("claims", Claim.text(CLAIMS)),
            line("waiting", WAITING.text()))));
  }

  @Test
  void the_released_messages_are_read() {
    assertThat(REQUESTS)
        .allSatisfy(request ->
            assertThat(UnitRequest.parse(text(request.kind().name()))).isEqualTo(request));
    assertThat(CallHeaders.decode(parts("joined"))).isEqualTo(JOINED);
    assertThat(Claim.parse(text("claims"))).isEqualTo(CLAIMS);
    assertThat(Vote.decode("user/b", parts("unchanged"))).isEqualTo(UNCHANGED);
    assertThat(JoinedCall.parse(text("locking"))).isEqualTo(LOCKING);
    assertThat(JoinedCall.parse(WAITING.text())).isEqualTo(WAITING);
    assertThat(Vote.decode("user/b", parts("observing"))).isEqualTo(OBSERVING);
    UnitScope caller = scope();
    assertThat(caller
            .vote("user/a", true, List.of(), caller.count(Vote.decode("user/b", parts("vote"))))
            .encode())
        .isEqualTo(vote());
  }

  private static List<?> vote() {
    UnitScope scope = scope();
    var _ = scope.join("user/c");
    scope.changed(List.of(
        new ValueChange("user/c", "email", "a\nkey"), new ValueChange("user/c", "name", "")));
    return (List<?>) scope.vote("user/b", true, List.of(), "result").encode();
  }

  private static UnitScope scope() {
    return new UnitScope(
        ID,
        System.nanoTime() + TimeUnit.HOURS.toNanos(1),
        new OptimisticReads(null, () -> 0),
        null,
        null);
  }

  private static String line(String label, String text) {
    return GoldenFile.line(label, text.getBytes(UTF_8));
  }

  private static String line(String label, List<?> parts) {
    return line(label, String.join("|", parts.stream().map(String.class::cast).toList()));
  }

  private static String text(String label) {
    return new String(UNITS.bytes(label), UTF_8);
  }

  private static List<String> parts(String label) {
    return List.of(text(label).split("\\|", -1));
  }

  /** Commit a3ee446d has introduced this receipt. */
  @Test
  void the_checksum_of_a_key_has_its_stored_id_and_value() {
    assertThat(LockedRecord.idOfChecksum("a3b3835a-0cc2-6f63-74ea-4e9944893565"))
        .hasToString("33f9a21b-7050-35ea-b59a-e06ed873d43a");
    assertThat(PassedKeys.checksumOf(List.of("account/a", "account/b")))
        .isEqualTo(4766768032813312736L);
  }
}
