package io.supervised.cdi.model;

import io.supervised.event.ClusterWide;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The cluster-wide events that a node has received. */
@ApplicationScoped
public class Notices {

  /** The item of the events that calls fire before they fail. */
  static final int UNDONE = -1;

  public record Notice(String child, int item) {}

  private final List<Notice> received = new CopyOnWriteArrayList<>();

  void observe(@Observes @ClusterWide Notice notice) {
    received.add(notice);
  }

  public List<Notice> received() {
    return received;
  }
}
