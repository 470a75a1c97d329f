package io.supervised.engine.feature.query;

import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.call.CallOptions;
import io.supervised.engine.codec.index.Selection;
import io.supervised.engine.jdbc.query.IndexTable;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.registry.RegistryLookup;
import io.supervised.engine.segment.SegmentMatches;
import io.supervised.engine.segment.command.RegistrarClient;
import io.supervised.engine.segment.hosting.SegmentHost;
import java.time.Duration;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Runs selections on one node: on the index table if it covers the type, and otherwise on the holders of the segments.
 * Thread-safe.
 */
public record QueryRunner(
    Configuration configuration,
    SegmentHost segments,
    RegistrarClient registrars,
    RegistryLookup registry,
    FormatGate formats) {

  /** The first format level whose holders answer for several segments at once. */
  private static final int HELD_LEVEL = 9;

  /** Blocks. */
  public SegmentMatches run(
      Selection selection, @Nullable Aggregate aggregate, Optional<Duration> deadline) {
    Duration limit = deadline.orElse(configuration.calls().deadline());
    long end = System.nanoTime() + CallOptions.nanos(limit);
    Optional<IndexTable> table = configuration.cluster().store().flatMap(IndexTable::of);
    BooleanSupplier covered =
        () -> table.filter(index -> index.covers(selection.prefix())).isPresent();
    if (covered.getAsBoolean()) {
      return TableScan.run(table.orElseThrow(), selection, aggregate, this, limit);
    }
    // With an archive, each segment costs its holder a statement, so the scan gives way to a table
    // that has become ready.
    return new HolderScan(selection, aggregate, registrars, covered)
        .run(
            configuration.cluster().segments(),
            limit,
            formats.allows(HELD_LEVEL) && registry.registry().archive().isEmpty())
        .orElseGet(() -> TableScan.run(
            table.orElseThrow(),
            selection,
            aggregate,
            this,
            Duration.ofNanos(end - System.nanoTime())));
  }
}
