package io.supervised.engine.node;

import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.delivery.NodeDeliveries;
import io.supervised.engine.child.entity.CreatingMethods;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.RegistryLookup;
import io.supervised.engine.segment.command.ChildOperations;
import io.supervised.engine.segment.directory.Directory;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * Gives the senders of reliable messages this node's view of their receivers.
 *
 * @param localName maps a child's full name to its name within its supervisor
 */
record ReceiverDirectory(
    List<SupervisedBean> beans,
    Directory directory,
    RegistryLookup lookup,
    ChildOperations operations,
    UnaryOperator<String> localName)
    implements NodeDeliveries.Directory {

  @Override
  public boolean isPossible(String child, Class<?> type) {
    String name = localName.apply(child);
    List<SupervisedBean> candidates = beansOf(type);
    // Another node may have a bean that this one lacks, and startChild accepts any name.
    return candidates.isEmpty()
        || candidates.stream()
            .anyMatch(bean -> mayHave(bean, name) && EntityType.permits(beans, bean, name))
        || directory.exists(child);
  }

  /** The directory still lists a child that is ending, and only its holder knows of one whose first call is in progress. */
  @Override
  public boolean isRevivable(String child, Class<?> type) {
    List<SupervisedBean> candidates = beansOf(type);
    return (candidates.isEmpty() || candidates.stream().anyMatch(ReceiverDirectory::createsStates))
        && (directory.exists(child) || operations.findBean(child).isPresent());
  }

  private static boolean createsStates(SupervisedBean bean) {
    return bean.policy().onDemand().isPresent()
        && bean.state().isPresent()
        && !CreatingMethods.existIn(bean.type());
  }

  private List<SupervisedBean> beansOf(Class<?> type) {
    return beans.stream().filter(bean -> type.isAssignableFrom(bean.type())).toList();
  }

  private static boolean mayHave(SupervisedBean bean, String name) {
    return bean.policy().onDemand().isEmpty() || bean.startsOnDemand(name);
  }

  @Override
  public Snapshot recordOf(String child) {
    return lookup.state(child).map(DesiredState.SavedState::state).orElse(Snapshot.NONE);
  }
}
