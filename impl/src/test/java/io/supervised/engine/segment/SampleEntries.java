package io.supervised.engine.segment;

import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.ClusterNode;
import io.supervised.Restart;
import io.supervised.RestartLimit;
import io.supervised.Token;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.registry.DesiredState;
import io.supervised.engine.registry.StoredSpec;
import io.supervised.engine.registry.Version;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;

/** Sample specifications and registry entries of children. */
public final class SampleEntries {

  static final RestartLimit LIMIT = new RestartLimit(3, Duration.ofSeconds(5));
  static final ClusterNode ELSEWHERE = new ClusterNode("there", new UUID(0, 2));

  /** A declared child, which starts automatically. */
  static final DeclaredChild FIXED = new DeclaredChild("fixed", declared(), 0);

  private SampleEntries() {}

  static Token token(long grant, long restart) {
    return new Token(9, "p", grant, restart);
  }

  static byte[] spec(String argument, Restart restart) {
    return stored(argument, restart, LIMIT).encoded();
  }

  static StoredSpec stored(String argument, Restart restart, RestartLimit limit) {
    return new StoredSpec(
        "cart",
        restart,
        limit,
        StoredSpec.DEFAULT_STOP,
        StoredSpec.ANYWHERE,
        argument.getBytes(StandardCharsets.UTF_8));
  }

  /** The specification of a declared child. */
  static StoredSpec declared() {
    return stored("", Restart.PERMANENT, LIMIT);
  }

  /** The entry of a child that another node has reported as active. */
  static ChildEntry ranElsewhere(Restart restart) {
    ChildInfo report =
        new ChildInfo("x", "cart", ChildState.ACTIVE, ELSEWHERE, token(1, 0), 0, Instant.EPOCH);
    return new ChildEntry(
        new DesiredState.Started(new UUID(0, 1), StoredSpec.decoded(spec("EUR", restart))),
        version(1, 1),
        version(1, 2),
        report);
  }

  public static Version version(long grant, long sequence) {
    return new Version(token(grant, 0), sequence);
  }

  /** The entry of a child that a user has terminated. */
  static ChildEntry ended(long grant, long operation) {
    return new ChildEntry(
        new DesiredState.Ended(new UUID(0, operation)), version(grant, 1), version(grant, 1), null);
  }
}
