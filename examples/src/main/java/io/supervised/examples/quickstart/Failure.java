package io.supervised.examples.quickstart;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Aborts the quick start with a message and an exit code. Uses the ids SUPV00900 to SUPV00919. */
final class Failure extends Exception {

  static final int CHECK_FAILED = 1;
  static final int BAD_INPUT = 2;

  private static final long serialVersionUID = 1L;

  private static final int LINES_SHOWN = 10;
  private static final String INDENT = "\n    ";

  private final int exitCode;

  private Failure(int exitCode, String message) {
    super(message);
    this.exitCode = exitCode;
  }

  String text() {
    return String.valueOf(getMessage());
  }

  int exitCode() {
    return exitCode;
  }

  Failure followedBy(String explanation) {
    return new Failure(exitCode, text() + "\n" + explanation);
  }

  static Failure noSuchFolder(Path folder) {
    return badInput(
        "SUPV00900: folder '%s' does not exist; nothing was started. Specify an existing one: -Dfolder=..."
            .formatted(folder));
  }

  static Failure notAFolder(Path folder) {
    return badInput(
        "SUPV00901: '%s' is not a readable folder; nothing was started. Specify one: -Dfolder=..."
            .formatted(folder));
  }

  static Failure noText(Path folder) {
    return badInput(
        "SUPV00902: folder '%s' holds no text file; nothing was started. Specify another one: -Dfolder=..."
            .formatted(folder));
  }

  static Failure noProject(Path start) {
    return badInput(
        "SUPV00903: no pom.xml in '%s'; nothing was started. Start in the project, or name a folder: -Dfolder=..."
            .formatted(start));
  }

  static Failure notANumber(String key, String value, int least, int most) {
    return badInput("SUPV00904: %s is '%s'; nothing was started. Set it to an integer from %d to %d"
        .formatted(key, value, least, most));
  }

  static Failure noPorts(int from, int to) {
    return badInput(
        "SUPV00905: no block of free ports from %d to %d; nothing was started. Set another first port: -Dquick-start.port=..."
            .formatted(from, to));
  }

  static Failure logsNotWritable(Path logs) {
    return badInput(
        "SUPV00913: logs cannot be written to '%s'; nothing was started. Name a folder: -Dquick-start.logs=..."
            .formatted(logs));
  }

  static Failure nodeEnded(String node, int exitCode, Path log, Optional<String> trouble) {
    return checkFailed(
        "SUPV00906: node '%s' stopped unexpectedly with exit code %d. See its log %s%s"
            .formatted(
                node,
                exitCode,
                log,
                trouble.map(line -> indented(List.of(line))).orElse("")));
  }

  static Failure nodeSilent(String node, Duration limit, Path log) {
    return checkFailed("SUPV00907: node '%s' did not respond within %d s. See its log %s"
        .formatted(node, limit.toSeconds(), log));
  }

  static Failure timeOut(String what, Duration limit, List<String> missing) {
    return checkFailed("SUPV00908: %s: timed out after %d s. Missing:%s"
        .formatted(what, limit.toSeconds(), indented(missing)));
  }

  static Failure violations(List<String> violations) {
    return checkFailed(
        "SUPV00909: a child was active on two nodes at once, or its token did not increase (%s). Please report it, with the logs:%s"
            .formatted(Screen.count(violations.size(), "time"), indented(violations)));
  }

  static Failure lostState(List<String> losses) {
    return checkFailed(
        "SUPV00914: a child lost replicated state (%s). Please report it, with the logs:%s"
            .formatted(Screen.count(losses.size(), "time"), indented(losses)));
  }

  static Failure difference(List<String> differences) {
    return checkFailed(
        "SUPV00910: %s not equal to the independent count. Please report it, with the logs:%s"
            .formatted(
                Screen.count(differences.size(), "tally", "tallies"), indented(differences)));
  }

  static Failure changedFiles(List<String> files) {
    return checkFailed(
        "SUPV00911: %s changed during the run and cannot be compared. Run it again:%s"
            .formatted(Screen.count(files.size(), "file"), indented(files)));
  }

  private static Failure badInput(String message) {
    return new Failure(BAD_INPUT, message);
  }

  private static Failure checkFailed(String message) {
    return new Failure(CHECK_FAILED, message);
  }

  private static String indented(List<String> lines) {
    int more = lines.size() - LINES_SHOWN;
    String rest = more > 0 ? INDENT + "and " + Screen.count(more, "line") + " like these" : "";
    return INDENT
        + String.join(INDENT, lines.subList(0, Math.min(LINES_SHOWN, lines.size())))
        + rest;
  }
}
