package io.supervised.engine.cluster.tls;

import io.supervised.engine.problem.Problem;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Reports a certificate that is about to expire or has expired, and logs that once a day. Open connections would hide it. Thread-safe. */
public final class CertificateMonitor {

  /** The period of {@link #check}. */
  public static final Duration INTERVAL = Duration.ofSeconds(10);

  private final String use;
  private final String node;
  private final ReloadingContext context;
  private final Duration notice;
  private volatile Optional<Problem> problem = Optional.empty();
  private Instant nextWarning = Instant.MIN;

  /**
   * Creates a monitor that has not checked yet.
   *
   * @param use {@code transport} or {@code admin}
   * @param notice how long before the expiry the problem starts
   */
  public CertificateMonitor(String use, String node, ReloadingContext context, Duration notice) {
    this.use = use;
    this.node = node;
    this.context = context;
    this.notice = notice;
  }

  public String use() {
    return use;
  }

  public Optional<Instant> expiry() {
    return context.expiry();
  }

  /** Returns the result of the last check. */
  public Optional<Problem> problem() {
    return problem;
  }

  /** Rereads the files, so that a renewal ends the problem without a new connection. */
  public synchronized void check(Instant now) {
    context.current();
    Instant since = problem.map(Problem::since).orElse(now);
    problem = expiry()
        .filter(end -> now.plus(notice).isAfter(end))
        .map(end -> new Problem(
            now.isAfter(end) ? "certificate-expired" : "certificate-expiring",
            TlsLog.LOG.expires(use, node, end),
            1,
            since));
    if (problem.isPresent() && now.isAfter(nextWarning)) {
      TlsLog.LOG.warn(problem.get().message());
      nextWarning = now.plus(Duration.ofDays(1));
    }
  }
}
