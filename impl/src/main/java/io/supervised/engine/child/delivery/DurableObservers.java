package io.supervised.engine.child.delivery;

import io.supervised.engine.child.ledger.LedgerLog;
import io.supervised.event.EventDelivery;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;

/**
 * The observers of durable events on this node.
 *
 * @param all in the order of their notification
 * @param types the observed and the fired types, which extend the allow-list
 * @param tagsOfClass the tags that all events of a class have. They are not stored, so that a later release can rename the class.
 */
public record DurableObservers(
    List<Observer> all, Set<Type> types, Function<Object, Set<String>> tagsOfClass) {

  public static final DurableObservers NONE =
      new DurableObservers(List.of(), Set.of(), event -> Set.of());

  /** An observer of the events that have all of these tags. Its action may block and throw. */
  public record Observer(Set<String> tags, BiConsumer<Object, EventDelivery> action) {}

  /** The observers of an event that has these further tags; throws if there are none. */
  public List<Observer> of(Object event, List<String> further) {
    Set<String> implied = tagsOfClass.apply(event);
    List<Observer> matching = all.stream()
        .filter(observer -> observer.tags().stream()
            .allMatch(tag -> implied.contains(tag) || further.contains(tag)))
        .toList();
    if (matching.isEmpty()) {
      throw LedgerLog.LOG.noObserver(event.getClass().getName());
    }
    return matching;
  }
}
