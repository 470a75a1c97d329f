package io.supervised.examples.quickstart;

import io.supervised.ChildContext;
import io.supervised.ChildInfo;
import io.supervised.ChildState;
import io.supervised.ClusterNode;
import io.supervised.Supervisor;
import io.supervised.Token;
import io.supervised.event.ChildEvent;
import io.supervised.event.ChildStarted;
import io.supervised.event.ChildStopped;
import io.supervised.event.NodeDown;
import io.supervised.event.NodeUp;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Reports this node's events to the launcher, one line each on standard output. */
@ApplicationScoped
class Reporter {

  private final PrintStream launcher =
      new PrintStream(new FileOutputStream(FileDescriptor.out), true, StandardCharsets.UTF_8);
  private final Map<String, Integer> slices = new ConcurrentHashMap<>();

  @Inject
  Supervisor supervisor;

  void up(@Observes @NodeUp ClusterNode node) {
    tell(Event.Kind.UP, node.name(), null, null);
  }

  void down(@Observes @NodeDown ClusterNode node) {
    tell(Event.Kind.DOWN, node.name(), null, null);
  }

  void started(@Observes @ChildStarted ChildEvent event) {
    tell(Event.Kind.STARTED, event.name(), event.token(), null);
  }

  void stopped(@Observes @ChildStopped ChildEvent event) {
    tell(Event.Kind.STOPPED, event.name(), event.token(), null);
  }

  void begun(ChildContext child) {
    tell(Event.Kind.BEGUN, child.name(), child.token(), null);
  }

  void saved(ChildContext child, int read, Tally tally) {
    slices.put(child.name(), read);
    tell(Event.Kind.SAVED, child.name(), child.token(), tally);
  }

  void tallied(ChildContext child, Tally tally) {
    tell(Event.Kind.TALLIED, child.name(), child.token(), tally);
  }

  void ended(ChildContext child) {
    slices.remove(child.name());
    tell(Event.Kind.ENDED, child.name(), child.token(), null);
  }

  /**
   * Reports this node's view of the members and children, and the progress of its local children.
   */
  void status() {
    Map<String, String> everywhere = new TreeMap<>();
    for (ChildInfo child : supervisor.children()) {
      if (child.state() == ChildState.ACTIVE) {
        everywhere.put(child.name(), child.node().name());
      }
    }
    Set<String> nodes =
        Set.copyOf(supervisor.nodes().stream().map(ClusterNode::name).toList());
    long read = slices.values().stream().mapToLong(Integer::longValue).sum();
    launcher.println(new Status(read, nodes, supervisor.localChildren(), everywhere).toLine());
  }

  private void tell(Event.Kind kind, String subject, @Nullable Token token, @Nullable Tally tally) {
    launcher.println(new Event(SharedClock.nanos(), "", kind, subject, token, tally).toLine());
  }
}
