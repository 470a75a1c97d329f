package io.supervised.engine.node.query;

import io.supervised.engine.call.BlockingGuard;
import io.supervised.engine.child.bean.BeanNames;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.IndexedFields;
import io.supervised.engine.codec.index.Condition;
import io.supervised.engine.codec.index.Selection;
import io.supervised.engine.codec.index.Selection.Order;
import io.supervised.engine.codec.index.Selection.Window;
import io.supervised.engine.node.Node;
import io.supervised.engine.node.NodeWiring;
import io.supervised.engine.registry.store.Store;
import io.supervised.engine.registry.store.query.IndexTable;
import io.supervised.engine.segment.SegmentMatches;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Runs the selections of one entity type. Thread-safe.
 *
 * @param prefix the start of the entities' full names, up to and including the slash
 * @param node waits for the running node
 */
public record QuerySource(
    SupervisedBean bean, String prefix, Supplier<Node> node, Optional<Duration> deadline) {

  IndexedFields fields() {
    return bean.state().orElseThrow().indexed();
  }

  /** Blocks. */
  SegmentMatches select(
      List<Condition> conditions, Order order, List<Integer> columns, Window window) {
    BlockingGuard.check("query");
    Node running = node.get();
    NodeWiring parts = running.parts();
    Selection selection = new Selection(
        prefix, BeanNames.all(bean), fields().schema(), conditions, order, columns, window);
    Duration limit = deadline.orElse(parts.configuration.calls().deadline());
    Optional<IndexTable> table = parts
        .configuration
        .cluster()
        .store()
        .flatMap(Store::index)
        .filter(index -> index.covers(prefix));
    if (table.isPresent()) {
      return TableScan.run(selection, table.get(), parts.segments.entities(), limit);
    }
    return new HolderScan(selection, parts.registrars)
        .run(parts.configuration.cluster().segments(), limit);
  }
}
