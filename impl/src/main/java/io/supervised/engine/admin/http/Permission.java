package io.supervised.engine.admin.http;

/** The clients that may use a route. */
public enum Permission {
  /** Any client. These requests never wait for others. */
  PUBLIC,
  /** Clients with the token; if there is none, clients on the node's machine. */
  READ,
  /** Clients with the token. Each request is logged. */
  TOKEN
}
