package io.supervised.engine.operator;

import java.util.List;

/**
 * One page of the children of a node that may have parked deliveries. Wire format.
 *
 * @param names in ascending order, at most {@link #PAGE}
 * @param searched the hashed segments that were open on the node before and after the search
 * @param knowsBean whether the node has a bean of the requested name
 */
public record ParkedChildren(List<String> names, List<Integer> searched, boolean knowsBean) {

  public static final int PAGE = 2_000;
}
