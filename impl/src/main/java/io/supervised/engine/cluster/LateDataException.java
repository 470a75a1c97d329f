package io.supervised.engine.cluster;

/**
 * The initial state transfer has timed out. Infinispan can omit it when several data grids merge while nodes start; a node that reconnects
 * receives the data.
 */
public final class LateDataException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  LateDataException(Throwable cause) {
    super(String.valueOf(cause.getMessage()), cause);
  }
}
