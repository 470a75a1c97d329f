package io.supervised;

import java.util.List;
import java.util.Optional;

/**
 * One page of the cluster's passivated children.
 *
 * @param children in no particular order
 * @param next the cursor of the next page, for {@link Supervisor#passivatedChildren}; empty on the last page
 */
public record PassivatedPage(List<PassivatedChild> children, Optional<String> next) {
  /**
   * Creates a page.
   *
   * @param children the children, which are copied
   * @param next the cursor of the next page
   */
  public PassivatedPage {
    children = List.copyOf(children);
  }
}
