package io.supervised.engine.cluster.peer;

import java.net.InetAddress;
import java.net.UnknownHostException;

/** Resolves names to addresses, like {@link InetAddress#getAllByName}. */
public interface Dns {

  /** All addresses of a name; may block. */
  InetAddress[] find(String name) throws UnknownHostException;
}
