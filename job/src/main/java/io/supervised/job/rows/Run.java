package io.supervised.job.rows;

/**
 * An immutable layer on pages, as the manifest names it. The pages form a tree, and are numbered in the order of their writes.
 *
 * @param tier how many merges have led to it
 * @param pages their number; the last is the root. It is 0 while the run is being written.
 * @param rows the number of its changes
 * @param overrides those of them that are not {@linkplain Change#fresh fresh}
 */
record Run(String id, int tier, int pages, long rows, long overrides) {

  static Run unwritten(String id, int tier) {
    return new Run(id, tier, 0, 0, 0);
  }

  String pageName(int number) {
    return id + "/" + number;
  }

  void write(Output out) {
    out.text(id).number(tier).number(pages).number(rows).number(overrides);
  }

  static Run read(Input in) {
    return new Run(in.text(), in.integer(), in.integer(), in.number(), in.number());
  }

  /** Begins with the last page, so that the pages of an unfinished run always lack only the end. */
  void delete(PageStore store) {
    int count = pages;
    while (pages == 0 && store.read(pageName(count)) != null) {
      count++;
    }
    while (count > 0) {
      store.delete(pageName(--count));
    }
  }
}
