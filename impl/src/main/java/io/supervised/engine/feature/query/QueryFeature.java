package io.supervised.engine.feature.query;

import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.child.bean.BeanNames;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.index.Selection;
import io.supervised.engine.core.State;
import io.supervised.engine.jdbc.query.IndexTable;
import io.supervised.engine.node.options.Configuration;
import io.supervised.engine.node.schedule.NodeLifecycle;
import io.supervised.engine.registry.RegistryLookup;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.segment.command.RegistrarClient;
import io.supervised.engine.segment.hosting.SegmentHost;
import io.supervised.engine.segment.registrar.SegmentPart;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Connects the queries of entities to a node, and tells its store which values to index. */
public final class QueryFeature {

  private QueryFeature() {}

  public static QueryRunner install(
      Configuration configuration,
      List<SupervisedBean> beans,
      Supplier<State> state,
      Codec stateCodec,
      SegmentHost segments,
      RegistrarClient registrars,
      RegistryLookup lookup,
      NodeLifecycle lifecycle,
      FormatGate formats) {

    configuration
        .cluster()
        .store()
        .ifPresent(store -> IndexTable.addTo(
            store,
            IndexedTypes.of(configuration, beans, stateCodec),
            type -> IndexedTypes.isResponsible(state.get(), type)));
    Map<String, Selection> types = new HashMap<>();
    IndexedTypes.forEach(
        configuration, beans, (prefix, bean) -> types.put(prefix, allOf(prefix, bean)));
    GridEntities grid = new GridEntities(lookup.registry(), storedIn(segments));
    Optional<Store> withoutArchive = configuration
        .cluster()
        .store()
        .filter(store -> !store.isShared() || !store.policy().refuses());
    HolderIndexes indexes = new HolderIndexes(types, grid, withoutArchive);
    if (withoutArchive.isPresent() && !types.isEmpty()) {
      lifecycle.everyBlocking(
          HolderIndexes.INTERVAL,
          () -> indexes.maintain(
              configuration.cluster().segments(),
              segment -> state.get().heldSegments().grant(segment).isPresent()));
    }
    segments.addPart(
        SegmentPart.Queries.class,
        segment -> new EntityScan(segment, grid, indexes, segments::held));
    return new QueryRunner(configuration, segments, registrars, lookup, formats);
  }

  private static Selection allOf(String prefix, SupervisedBean bean) {
    return new Selection(
        prefix,
        BeanNames.all(bean),
        IndexedFields.of(bean.state().orElseThrow()).schema(),
        List.of(),
        Selection.Order.DEFAULT,
        List.of(),
        Selection.Window.ALL);
  }

  static StoredEntities storedIn(SegmentHost segments) {
    return new StoredEntities(segments.beans(), segments.stateCodec(), segments.expiry());
  }
}
