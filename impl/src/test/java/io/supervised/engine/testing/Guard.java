package io.supervised.engine.testing;

/** A bean with a child on each node. */
public class Guard {

  public String post() {
    return "here";
  }
}
