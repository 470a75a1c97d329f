package io.supervised.engine.cluster.patch;

import java.lang.reflect.Method;
import java.util.Optional;
import java.util.stream.Stream;
import org.jgroups.blocks.cs.Connection;

/**
 * Suppresses the marker that JGroups 5.5.7 writes before it closes a connection; 5.5.2 has none. That write blocks behind a sender that a network
 * partition has stalled, and can fall into the middle of its frame. A peer with 5.5.2 takes the marker for the length of a message.
 *
 * <p>Can be removed once JGroups closes a connection without blocking, and no supported release of Supervised uses 5.5.2.
 */
final class CloseMarker {

  /** Empty if this version has no marker. JGroups omits it on a connection for which this flag is set. */
  static final Optional<Method> SETTER = Stream.of(Connection.class.getMethods())
      .filter(method -> method.getName().equals("setClosedGracefully"))
      .findAny();

  private CloseMarker() {}

  static void setSuppressed(Connection connection, boolean suppressed) {
    try {
      if (SETTER.isPresent()) {
        SETTER.get().invoke(connection, suppressed);
      }
    } catch (ReflectiveOperationException changed) {
      throw new LinkageError(SETTER.toString(), changed);
    }
  }
}
