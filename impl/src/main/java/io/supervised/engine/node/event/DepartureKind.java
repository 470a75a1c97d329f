package io.supervised.engine.node.event;

/** The way in which a node departed, as far as another node could observe. */
public enum DepartureKind {
  /** It announced a graceful shutdown. */
  LEFT("has left"),
  /** Its process has ended: its address refuses connections, or another process listens there. */
  DIED("has died"),
  /** It did not respond for longer than a lease. */
  SILENT(
      "was left out because it did not respond: it crashed, was paused or disconnected, or its machine failed");

  private final String text;

  DepartureKind(String text) {
    this.text = text;
  }

  /** The description that follows the node's name. */
  public String text() {
    return text;
  }
}
