package io.supervised.engine.testing;

/** Scales simulations by {@code -Dsimulation.percent}, which defaults to 100. */
public final class SimulationSize {

  private static final int PERCENT = Integer.getInteger("simulation.percent", 100);

  private SimulationSize() {}

  /** The share of a whole simulation of this size. */
  public static int of(int whole) {
    return Math.max(1, (int) ((long) whole * PERCENT / 100));
  }
}
