package io.supervised.engine.child.activation;

import io.supervised.ClusterNode;
import io.supervised.Token;
import org.jboss.logging.MDC;
import org.jspecify.annotations.Nullable;

/**
 * Identifies a child in each log message through the mapped diagnostic context of the thread: {@code supervised.child}, {@code
 * supervised.token} and {@code supervised.node}. Thread-safe.
 */
final class LogContext {

  private static final String CHILD = "supervised.child";
  private static final String TOKEN = "supervised.token";
  private static final String NODE = "supervised.node";

  private final String child;
  private final Object token;
  private final String node;

  /** Cached only from the second use, because in a large population most children are started and never called. */
  private @Nullable String tokenText;

  private boolean used;

  LogContext(String child, Token token, ClusterNode node) {
    this(child, (Object) token, node.name());
  }

  /** Sets the context on this thread. The caller passes the result to {@link #leave}. */
  @Nullable
  LogContext enter() {
    LogContext before = current();
    put();
    return before;
  }

  private LogContext(String child, Object token, String node) {
    this.child = child;
    this.token = token;
    this.node = node;
  }

  private static @Nullable LogContext current() {
    return MDC.get(CHILD) instanceof String child
            && MDC.get(TOKEN) instanceof String token
            && MDC.get(NODE) instanceof String node
        ? new LogContext(child, token, node)
        : null;
  }

  private void put() {
    MDC.put(CHILD, child);
    String text = tokenText == null ? token.toString() : tokenText;
    tokenText = used ? text : null;
    used = true;
    MDC.put(TOKEN, text);
    MDC.put(NODE, node);
  }

  /** Restores the previous context, because the thread may be within another child that has called this one. */
  static void leave(@Nullable LogContext before) {
    if (before == null) {
      MDC.remove(CHILD);
      MDC.remove(TOKEN);
      MDC.remove(NODE);
    } else {
      before.put();
    }
  }
}
