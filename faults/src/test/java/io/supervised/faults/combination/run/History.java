package io.supervised.faults.combination.run;

import static java.util.stream.Collectors.joining;

import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * What the clients, beans, disturbances and nodes of a seed have done, and which invariants were violated. Thread-safe.
 */
final class History extends Handler implements AutoCloseable {
  private static final Logger NODES = Logger.getLogger("io.supervised");
  private static final Pattern MESSAGE_ID = Pattern.compile("SUPV\\d{5}");
  private static final Pattern TRANSFER = Pattern.compile("\\bt\\d+\\b");
  private static final Pattern ENTITY = Pattern.compile("\\b(a\\d|[a-z]+/[a-z]+\\d+)\\b");

  /** A node that has not learned of its eviction cannot tell the rows of its successor from those of a second cluster. */
  private static final String FOREIGN_ROW = "SUPV01004";

  private static final int PRINTED_LINES = 60;

  private record Line(LocalTime time, boolean general, String text) {
    @Override
    public String toString() {
      return "%1$tT.%1$tL %2$s".formatted(time, text);
    }
  }

  private final Queue<Line> lines = new ConcurrentLinkedQueue<>();
  private final Map<String, String> warnings = new ConcurrentHashMap<>();
  private final AtomicReference<Throwable> violation = new AtomicReference<>();
  private final Set<String> dead = ConcurrentHashMap.newKeySet();
  private final Set<String> absent = ConcurrentHashMap.newKeySet();
  private volatile int linesUntilViolation;

  History() {
    setFormatter(new SimpleFormatter());
    NODES.addHandler(this);
  }

  /** Records what concerns the entities and transfers that the text names. */
  void note(String text) {
    lines.add(new Line(LocalTime.now(ZoneId.systemDefault()), false, text));
  }

  /** Records what concerns all entities. */
  void announce(String text) {
    Line line = new Line(LocalTime.now(ZoneId.systemDefault()), true, text);
    lines.add(line);
    System.out.println(line);
  }

  void starts(String node, String release) {
    dead.remove(node);
    announce(node + " starts with " + release);
  }

  /** The threads of a killed node run on for a while, but their warnings no longer count. */
  void died(String node) {
    dead.add(node);
    announce(node + " is killed");
  }

  /** Runs an action during which a node may have been evicted without knowing it. */
  void whileAbsent(String node, Runnable action) {
    absent.add(node);
    action.run();
    absent.remove(node);
  }

  void violated(Throwable cause) {
    if (violation.compareAndSet(null, cause)) {
      announce("an invariant is violated");
      linesUntilViolation = lines.size();
    }
  }

  /** The first one; later ones are usually its consequences. */
  Optional<Throwable> violation() {
    return Optional.ofNullable(violation.get());
  }

  /** The first warning with each id. */
  Map<String, String> warnings() {
    return new TreeMap<>(warnings);
  }

  /** The disturbances, and the last lines about the transfers or else the entities that a text names. */
  String concerning(String text) {
    Pattern kind = TRANSFER.matcher(text).find() ? TRANSFER : ENTITY;
    List<String> subjects = kind.matcher(text).results().map(MatchResult::group).toList();
    List<Line> earlier = lines.stream().limit(linesUntilViolation).toList();
    List<Line> own = earlier.stream()
        .filter(line -> kind.matcher(line.text())
            .results()
            .map(MatchResult::group)
            .anyMatch(subjects::contains))
        .toList();
    List<Line> last = own.subList(Math.max(0, own.size() - PRINTED_LINES), own.size());
    return earlier.stream()
        .filter(line -> line.general() || last.contains(line))
        .map(Line::toString)
        .collect(joining("\n"));
  }

  String all() {
    return lines.stream().map(Line::toString).collect(joining("\n"));
  }

  @Override
  public void publish(LogRecord entry) {
    String message = getFormatter().formatMessage(entry)
        + (entry.getThrown() == null ? "" : ": " + entry.getThrown());
    String thread = Thread.currentThread().getName();
    note(entry.getLevel() + " [" + thread + "] " + message);
    if (entry.getLevel().intValue() >= Level.WARNING.intValue()
        && dead.stream().noneMatch(thread::contains)
        && !(message.startsWith(FOREIGN_ROW) && absent.stream().anyMatch(thread::contains))) {
      warnings.putIfAbsent(
          MESSAGE_ID
              .matcher(message)
              .results()
              .map(MatchResult::group)
              .findFirst()
              .orElse(message),
          message);
    }
  }

  @Override
  public void flush() {}

  @Override
  public void close() {
    NODES.removeHandler(this);
  }
}
