package io.supervised.engine.testing;

/** A bean with one child that starts by itself. */
public class Lamp {

  public boolean isOn() {
    return true;
  }
}
