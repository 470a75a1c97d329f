package io.supervised.engine.hosting;

import io.supervised.engine.core.GridView;
import io.supervised.engine.core.WriteRule;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.RegistryKey;
import io.supervised.engine.registry.Version;
import java.util.Optional;

/** Where the children of a segment leave their states, and find them again. For the thread of the segments, except for reads. */
final class SegmentStates implements PendingStateWrites.Desk {

  private static final long WRITE_AGAIN_MILLIS = 20;

  private final int segment;
  private final SegmentHost host;
  private final PendingStateWrites kept = new PendingStateWrites(this);

  SegmentStates(int segment, SegmentHost host) {
    this.segment = segment;
    this.host = host;
  }

  PendingStateWrites kept() {
    return kept;
  }

  /** The newest state of a child, including writes in flight; for any thread that may block. */
  Optional<ChildEntry> read(String child) {
    return kept.inFlight(child).or(() -> readReplicated(child));
  }

  Optional<ChildEntry> readReplicated(String child) {
    return host.registry().stateEntry(host.reader().key(segment, child));
  }

  void superseded(String child, Version version, ChildEntry by) {
    if (!by.written().grant().equals(version.grant())) { // or a later write of this holder answers
      kept.superseded(child, version);
    }
  }

  @Override
  public void put(String child, ChildEntry state) {
    host.registry().put(RegistryKey.stateOf(host.reader().key(segment, child)), state);
  }

  @Override
  public void again(String child) {
    host.threads().after(WRITE_AGAIN_MILLIS, () -> kept.writeAgain(child));
  }

  @Override
  public boolean mayWrite() {
    return WriteRule.mayWrite(host.state(), segment);
  }

  @Override
  public boolean mayWait() {
    return host.state().hasQuorum();
  }

  @Override
  public boolean mayAcknowledge(GridView before, GridView after) {
    return WriteRule.mayAcknowledge(host.state(), segment, before, after);
  }
}
