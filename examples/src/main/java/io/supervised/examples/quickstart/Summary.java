package io.supervised.examples.quickstart;

import java.util.Set;
import java.util.stream.Collectors;

/** Displays the result of each stage in a few lines, so that the whole run fits on one screen. */
final class Summary {

  private final Screen screen;
  private final Ledger ledger;

  Summary(Screen screen, Ledger ledger) {
    this.screen = screen;
    this.ledger = ledger;
  }

  void placement(Placement placement) {
    screen.say(
        "Children per node: %s",
        placement.nodes().entrySet().stream()
            .map(node -> node.getKey() + " " + node.getValue().local().size())
            .collect(Collectors.joining(", ")));
  }

  void kill(String victim, long killed, Placement before, Placement after) {
    Moves orphans = Moves.between(before, after, ledger.eventsSince(killed))
        .only(move -> move.from().equals(victim));
    screen.say(
        "The other nodes observed @NodeDown after %s.",
        Moves.millis(ledger.first(Event.Kind.DOWN, victim) - killed));
    screen.say(
        "%s failed over within %s, %s.",
        children(orphans),
        Moves.millis(orphans.lastStart().orElse(killed) - killed),
        state(orphans.children()));
  }

  void join(String newcomer, Placement before, Placement after) {
    long launched = ledger.first(Event.Kind.LAUNCHED, newcomer);
    Moves gained = Moves.between(before, after, ledger.eventsSince(launched))
        .only(move -> move.to().equals(newcomer));
    screen.say("%s moved to %s, %s.", children(gained), newcomer, state(gained.children()));
  }

  void restart(Placement after) {
    Set<String> all = after.owners().keySet();
    screen.say(
        "%s continued from the store, %s.",
        Screen.count(all.size(), "child", "children"), state(all));
  }

  private static String children(Moves moves) {
    return Screen.count(moves.count(), "child", "children");
  }

  private String state(Set<String> children) {
    Tally restored = SavedTallies.of(ledger.events()).restored(children);
    return "with " + Screen.count(restored.words(), "word") + " already counted";
  }
}
