package io.supervised;

import java.util.List;
import java.util.Optional;

/**
 * One page of the cluster's children.
 *
 * @param children the children, in no particular order
 * @param next the cursor of the next page, for {@link Supervisor#children(String, int)}; empty on
 *     the last page
 */
public record ChildPage(List<ChildInfo> children, Optional<String> next) {

  /**
   * Creates a page.
   *
   * @param children the children, which are copied
   * @param next the cursor of the next page
   */
  public ChildPage {
    children = List.copyOf(children);
  }
}
