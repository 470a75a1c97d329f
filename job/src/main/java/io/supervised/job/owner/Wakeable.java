package io.supervised.job.owner;

/** <b>Internal:</b> the worker of a node, as the owner of a queue calls it. */
public interface Wakeable {

  /** The name of its bean, which has one child on each node. */
  String BEAN = "supervised-job-worker";

  /** The queue has news for this node, which fetches them with an exchange. */
  void nudge(String queue);
}
