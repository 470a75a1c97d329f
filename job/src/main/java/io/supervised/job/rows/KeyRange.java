package io.supervised.job.rows;

/** The keys from one up to, but without, another. */
public record KeyRange(String from, String to) {

  /** No key may begin with the last character. */
  public static final KeyRange ALL = new KeyRange("", "\uffff");

  boolean contains(String key) {
    return from.compareTo(key) <= 0 && key.compareTo(to) < 0;
  }
}
