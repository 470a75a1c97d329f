package io.supervised.engine.node.query;

import io.supervised.EntityQuery;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.codec.index.Condition;
import io.supervised.engine.codec.index.Match;
import io.supervised.engine.codec.index.QueryLog;
import io.supervised.engine.codec.index.Selection;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.registry.RegistryLookup;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.query.IndexTable;
import io.supervised.engine.segment.SegmentMatches;
import io.supervised.engine.segment.command.RegistrarClient;
import io.supervised.engine.segment.hosting.SegmentHost;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Runs selections on one node: on the index table if it covers the type, and otherwise on the holders of the segments. Thread-safe. */
public record QueryRunner(
    Configuration configuration,
    SegmentHost segments,
    RegistrarClient registrars,
    RegistryLookup registry,
    FormatGate formats) {

  /** Blocks. */
  SegmentMatches run(
      Selection selection, @Nullable Aggregate aggregate, Optional<Duration> deadline) {
    Duration limit = deadline.orElse(configuration.calls().deadline());
    Optional<IndexTable> table = configuration
        .cluster()
        .store()
        .flatMap(Store::index)
        .filter(index -> index.covers(selection.prefix()));
    if (table.isPresent()) {
      return TableScan.run(
          table.get(),
          selection,
          () -> new TableScan(selection, segments.entities(), aggregate),
          registry,
          limit);
    }
    return formats.allows(Selection.LEVEL)
        ? scan(selection, aggregate, limit)
        : scanInParts(selection, aggregate, limit);
  }

  private SegmentMatches scan(Selection selection, @Nullable Aggregate aggregate, Duration limit) {
    return new HolderScan(selection, aggregate, registrars)
        .run(configuration.cluster().segments(), limit);
  }

  /** Holders of an earlier level order by keys alone. An entity that changes its part meanwhile can be missed. */
  private SegmentMatches scanInParts(
      Selection selection, @Nullable Aggregate aggregate, Duration limit) {
    selection.conditions().stream().filter(Condition::isUncut).forEach(each -> {
      throw QueryLog.LOG.boundTooLong(
          selection.schema().fields().get(each.field()).name(), EntityQuery.MAX_ORDERED_BYTES);
    });
    int wanted = selection.window().limit();
    if (wanted == 0) {
      return scan(selection, aggregate, limit);
    }
    Map<String, Match> byId = new LinkedHashMap<>();
    for (Selection part : selection.parts()) {
      if (byId.size() < wanted) {
        scan(part, null, limit)
            .first()
            .forEach(match -> byId.putIfAbsent(match.position().id(), match));
      }
    }
    return SegmentMatches.of(byId.values().stream().limit(wanted).toList(), byId.size());
  }
}
