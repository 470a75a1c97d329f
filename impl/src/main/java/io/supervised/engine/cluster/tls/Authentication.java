package io.supervised.engine.cluster.tls;

/** The way in which nodes prove to each other that they belong to the cluster. */
public interface Authentication {

  /**
   * Creates the sockets of the node with this name.
   *
   * @param notice for a client that does not authenticate, if such a client may learn that this node exists
   * @throws io.supervised.StartupException if the credentials are unreadable or unusable
   */
  NodeSocketFactory sockets(String node, byte[] notice);

  /** Describes for the log which peers are trusted. */
  String describeTrust();
}
