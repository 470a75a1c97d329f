package io.supervised.faults.check.counter;

import io.supervised.faults.history.Event;
import io.supervised.faults.history.EventKind;
import io.supervised.faults.history.History;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * How long the cluster remembers. With a store, it never forgets. Without one, it forgets when an operator accepts a loss, or when all
 * members are dead and new processes bootstrap by themselves. An evicted node that survives them knows that it may be stale, so a cluster with
 * it has no excuse.
 */
public final class Memory {

  private static final long NEVER = Long.MIN_VALUE;

  private final NavigableMap<Long, Integer> ages = new TreeMap<>();
  private final Map<String, String> joined = new HashMap<>(); // the process that lives, by its node
  private final Set<String> members = new HashSet<>(); // as name/incarnation
  private long desertedAt = NEVER; // when the last member died, until there is one again

  private Memory() {}

  public static Memory of(History history) {
    Memory memory = new Memory();
    if (history.events().stream().noneMatch(event -> event.kind() == EventKind.STORED)) {
      history.events().forEach(memory::follow);
    }
    return memory;
  }

  private void follow(Event event) {
    switch (event.kind()) {
      case JOINED -> {
        if (desertedAt != NEVER) {
          forget(desertedAt);
        }
        joined.put(event.life().node(), event.life().toString());
        members.add(event.life().node() + "/" + event.detail());
      }
      case NODEUP -> {
        if (joined.containsKey(node(event.detail()))) {
          members.add(event.detail());
          desertedAt = NEVER;
        }
      }
      case NODEDOWN -> members.remove(event.detail());
      case EXITED -> exited(event);
      case LOSS_ACCEPTED -> forget(event.mono());
      default -> {}
    }
  }

  /** By then it is dead for sure, and none that follows it has been launched. */
  private void exited(Event event) {
    String node = event.child().substring(0, event.child().indexOf('#'));
    if (joined.remove(node, event.child())
        && members.removeIf(member -> node(member).equals(node))
        && members.isEmpty()) {
      desertedAt = event.mono();
    }
  }

  private void forget(long moment) {
    ages.put(moment, ages.size() + 1);
    desertedAt = NEVER;
  }

  private static String node(String member) {
    return member.substring(0, member.indexOf('/'));
  }

  /** The same for two moments if the cluster must not have forgotten anything between them. */
  public int age(long moment) {
    var begun = ages.floorEntry(moment);
    return begun == null ? 0 : begun.getValue();
  }
}
