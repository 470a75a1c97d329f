package io.supervised.job.rows;

/** A page that the rows need is missing or damaged. */
public final class LostPageException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  private final String page;
  private final String from;
  private final String to;

  LostPageException(String page, KeyRange keys) {
    super(page);
    this.page = page;
    this.from = keys.from();
    this.to = keys.to();
  }

  /** Its name in the {@link PageStore}. */
  public String page() {
    return page;
  }

  /** The keys that it may have had. */
  public KeyRange keys() {
    return new KeyRange(from, to);
  }
}
