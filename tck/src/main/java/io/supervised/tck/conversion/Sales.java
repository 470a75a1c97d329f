package io.supervised.tck.conversion;

/** What both forms of the till offer. */
public interface Sales {
  void sell(String item) throws Declined;

  int attempts();

  void reserve(String item);
}
