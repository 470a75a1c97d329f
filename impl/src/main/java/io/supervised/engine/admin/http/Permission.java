package io.supervised.engine.admin.http;

/** The clients that may use a route. */
public enum Permission {
  /** Any client. These requests never wait for others. */
  PUBLIC,
  /** Clients on the node's machine, and clients with the token. */
  READ,
  /** Clients with the token. Each request is logged. */
  TOKEN
}
