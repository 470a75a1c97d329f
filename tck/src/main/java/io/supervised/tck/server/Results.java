package io.supervised.tck.server;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.supervised.tck.server.ServerResult.Outcome;
import java.io.IOException;
import java.util.EnumMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.TestWatcher;
import org.opentest4j.TestAbortedException;

/** Fills a server's row with the outcome of each test, and skips the tests that cannot work. The subject's first check starts the cluster. */
@SuppressWarnings("NullAway.Init") // begin sets them
final class Results implements BeforeEachCallback, TestWatcher {

  /** Begins the reason for a limit of the test, as opposed to one of the server. */
  private static final String NOT_TESTED = "not tested: ";

  private final Subject subject;
  private final Map<Check, String> caveats = new EnumMap<>(Check.class);
  private Server server;
  private ServerResult row;
  private @Nullable String missing;
  private boolean formed;

  Results(Subject subject) {
    this.subject = subject;
  }

  /** Starts the row of a server, and returns whether the server and a JDK for it are available. */
  boolean begin(Server next) {
    server = next;
    row = new ServerResult(next.title());
    caveats.clear();
    missing = null;
    formed = false;
    try {
      next.obtain();
    } catch (Server.MissingException reason) {
      missing = String.valueOf(reason.getMessage());
    }
    return missing == null;
  }

  /** Lets the remaining checks run. */
  void clusterFormed() {
    formed = true;
  }

  /** Logs figures of this run, which the page omits. */
  void detail(Check check, String text) {
    System.out.println(server + ", " + check.title() + ": " + text);
  }

  /** Notes a restriction, which the page shows if the check passes. */
  void caveat(Check check, String text) {
    caveats.put(check, text);
  }

  /** Writes the row, unless the server was unavailable. */
  void publish() throws IOException {
    if (missing == null) {
      ServersPage.publish(subject, server, row);
    }
  }

  @Override
  public void beforeEach(ExtensionContext context) {
    if (missing != null) {
      throw new TestAbortedException(missing);
    }
    String limit = server.limits().get(check(context));
    if (limit != null) {
      throw new LimitException(limit);
    }
    assumeTrue(formed || check(context) == subject.checks().get(0), "there was no cluster");
  }

  @Override
  public void testSuccessful(ExtensionContext context) {
    row.note(check(context), Outcome.WORKS, caveats.getOrDefault(check(context), ""));
  }

  @Override
  public void testAborted(ExtensionContext context, @Nullable Throwable cause) {
    String reason = cause == null ? "" : String.valueOf(cause.getMessage());
    boolean limit = cause instanceof LimitException && !reason.startsWith(NOT_TESTED);
    row.note(
        check(context), limit ? Outcome.LIMIT : Outcome.SKIPPED, reason.replace(NOT_TESTED, ""));
  }

  @Override
  public void testFailed(ExtensionContext context, @Nullable Throwable cause) {
    System.out.println(server + " fails in '" + check(context).title() + "': " + cause);
    row.note(check(context), Outcome.FAILS, String.valueOf(cause));
  }

  private static Check check(ExtensionContext context) {
    return context.getRequiredTestMethod().getAnnotation(Shows.class).value();
  }
}
