package io.supervised;

import java.util.List;
import java.util.Optional;

/**
 * One page of the result of an {@link EntityQuery}.
 *
 * @param <R> the record type of a row
 * @param rows in the order of the query
 * @param next the cursor of the next page, which is safe in a URL; empty on the last page
 */
public record QueryPage<R>(List<R> rows, Optional<String> next) {

  /**
   * Creates a page.
   *
   * @param rows the rows, which are copied
   * @param next the cursor of the next page
   */
  public QueryPage {
    rows = List.copyOf(rows);
  }
}
