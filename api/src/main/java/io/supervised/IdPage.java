package io.supervised;

import java.util.List;
import java.util.Optional;

/**
 * One page of the ids of an entity type.
 *
 * <pre>{@code
 * IdPage first = orders.ids(null, 100);
 * Optional<IdPage> second = first.next().map(cursor -> orders.ids(cursor, 100));
 * }</pre>
 *
 * @param ids in no particular order
 * @param next the cursor of the next page, for {@link Entities#ids(String, int)}; empty on the last page
 */
public record IdPage(List<String> ids, Optional<String> next) {
  /**
   * Creates a page.
   *
   * @param ids the ids, which are copied
   * @param next the cursor of the next page
   */
  public IdPage {
    ids = List.copyOf(ids);
  }
}
