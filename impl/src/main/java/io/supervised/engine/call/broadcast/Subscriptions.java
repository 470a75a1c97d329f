package io.supervised.engine.call.broadcast;

import io.supervised.engine.child.delivery.DurableObservers;
import io.supervised.engine.core.member.Member;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The observers of a node. The node announces them as labels, so every member knows them from the moment that it joins.
 *
 * @param observers in the order of their notification
 * @param types the observed and the fired types, which extend the allow-list
 * @param durable are not announced, because a durable event stays on its node
 */
public record Subscriptions(List<Observer> observers, Set<Type> types, DurableObservers durable) {

  public static final Subscriptions NONE =
      new Subscriptions(List.of(), Set.of(), DurableObservers.NONE);

  private static final String PREFIX = "supervised.observer:";

  /**
   * An observer of the events that have all of these tags, which contain no white space.
   *
   * @param group the observers of a group share one queue and one copy of each event
   */
  public record Observer(String group, Set<String> tags, Consumer<Object> action) {

    String key() {
      return String.join(" ", new TreeSet<>(tags));
    }
  }

  public List<String> labels() {
    return Stream.concat(
            observers.stream().map(observer -> PREFIX + observer.key()), EventCodec.labels(types))
        .toList();
  }

  /** The keys of the member's observers of an event, one on each line; empty if it has none. */
  static String matching(Member member, Set<String> tags) {
    return member.labels().stream()
        .filter(label -> label.startsWith(PREFIX))
        .map(label -> label.substring(PREFIX.length()))
        .filter(key -> tags.containsAll(List.of(key.split(" "))))
        .collect(Collectors.joining("\n"));
  }
}
