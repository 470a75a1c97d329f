package io.supervised.engine.call;

/** An interface through which a {@link Cart} can be called. */
interface Counting {
  int count(String item);

  default int twice(int number) {
    return 2 * number;
  }
}
