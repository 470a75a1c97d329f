package io.supervised.faults.check.downtime;

import io.supervised.faults.check.evidence.Evidence;
import io.supervised.faults.check.evidence.RunningTime;
import io.supervised.faults.check.evidence.Span;
import io.supervised.faults.check.evidence.Spans;
import io.supervised.faults.history.Event;
import io.supervised.faults.history.EventKind;
import io.supervised.faults.history.Life;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Follows a history and takes down how the nodes stood, from each change to the next. */
public final class Situations {

  private record Change(long at, Runnable change) {}

  private final List<Change> changes = new ArrayList<>();
  private final Set<String> running = new HashSet<>();
  private final Set<String> waiting = new HashSet<>(); // for nodes with later changes
  private final Set<String> dead = new HashSet<>();
  private final Map<String, String> members = new HashMap<>(); // incarnation, by name
  private Set<String> cut = Set.of();

  private Situations() {}

  /**
   * How the nodes stood all the time.
   *
   * @param pauseGap a process that writes nothing for longer than this did not run meanwhile
   */
  public static List<Situation> in(Evidence evidence, long pauseGap) {
    Situations situations = new Situations();
    evidence.processes().forEach((life, lines) -> situations.add(life, lines, pauseGap));
    evidence
        .history()
        .events()
        .forEach(event -> situations.add(event.mono(), () -> situations.follow(event)));
    return situations.all(evidence.end());
  }

  private void add(long at, Runnable change) {
    changes.add(new Change(at, change));
  }

  /** A process counts from when it has joined until it begins to leave. */
  private void add(Life life, List<Event> lines, long pauseGap) {
    long joined = first(lines, EventKind.JOINED);
    long leaving = first(lines, EventKind.STOPPING);
    for (Span span :
        RunningTime.of(lines, pauseGap).intersect(Spans.of(joined, leaving)).list()) {
      add(span.from(), () -> running.add(life.node()));
      add(span.to(), () -> running.remove(life.node()));
    }
  }

  private static long first(List<Event> lines, EventKind kind) {
    return lines.stream()
        .filter(line -> line.kind() == kind)
        .mapToLong(Event::mono)
        .min()
        .orElse(Long.MAX_VALUE);
  }

  private void follow(Event event) {
    switch (event.kind()) {
      case JOINED -> {
        members.put(event.life().node(), event.detail());
        dead.remove(event.life().node());
      }
      case NODEUP -> members.put(name(event.detail()), incarnation(event.detail()));
      case NODEDOWN -> members.remove(name(event.detail()), incarnation(event.detail()));
      case WAIT_BEGIN -> waiting.add(event.life().node());
      case WAIT_END, BOOT -> waiting.remove(event.life().node());
      case EXITED -> dead.add(event.child().substring(0, event.child().indexOf('#')));
      case LINKS ->
        cut = event.detail().isEmpty() ? Set.of() : Set.of(event.detail().split(",", -1));
      default -> {}
    }
  }

  private static String name(String member) {
    return member.substring(0, member.indexOf('/'));
  }

  private static String incarnation(String member) {
    return member.substring(member.indexOf('/') + 1);
  }

  private List<Situation> all(long end) {
    changes.sort(Comparator.comparingLong(Change::at));
    List<Situation> all = new ArrayList<>();
    for (int next = 0; next < changes.size(); next++) {
      changes.get(next).change().run();
      long until = next + 1 < changes.size() ? changes.get(next + 1).at() : end;
      Span span = new Span(changes.get(next).at(), Math.min(until, end));
      if (!span.isEmpty()) {
        Set<String> able = new HashSet<>(running);
        able.removeAll(waiting);
        all.add(new Situation(span, able, dead, members.keySet(), cut));
      }
    }
    return all;
  }
}
