package io.supervised.engine.admin.operator;

import io.supervised.engine.admin.log.AdminLog;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.state.StateView;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.snapshot.LedgerSection;
import io.supervised.engine.registry.RegistryLookup;
import io.supervised.spi.SavedStates;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Gives libraries the states in the registry. It asks no holder, so the releases of the other nodes do not matter. */
public record ReplicatedStates(List<SupervisedBean> beans, RegistryLookup lookup, Codec codec)
    implements SavedStates {

  @Override
  public List<String> childrenOf(Class<?> type) {
    SupervisedBean bean = beanOf(type);
    Set<String> names = new TreeSet<>();
    lookup.registry().listings().forEach(List.of(bean.name()), (key, entry) -> {
      if (bean.startsOnDemand(key)) {
        names.add(key);
      }
    });
    return List.copyOf(names);
  }

  @Override
  public <V extends Record> Optional<V> read(Class<?> type, String child, Class<V> view) {
    StateView fields = beanOf(type).state().orElseThrow().view(view);
    return lookup
        .state(child)
        .map(saved -> LedgerSection.strip(saved.state()))
        .filter(state -> !state.isNone())
        .map(state -> view.cast(fields.create(child, child, state, codec)));
  }

  private SupervisedBean beanOf(Class<?> type) {
    return beans.stream()
        .filter(bean -> bean.type() == type && bean.state().isPresent())
        .findFirst()
        .orElseThrow(() -> AdminLog.LOG.notDeployed("the states of " + type.getName()));
  }
}
