package io.supervised.engine.operator;

import io.supervised.engine.admin.operator.LocalOperator;
import io.supervised.engine.child.bean.BeanNames;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.segment.hosting.HeldChild;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/**
 * One page of the children of a node that may have parked deliveries. Wire format.
 *
 * @param names in ascending order, at most {@link #PAGE}
 * @param searched the hashed segments that were open on the node before and after the search
 * @param knowsBean whether the node has a bean of the requested name
 */
public record ParkedChildren(List<String> names, List<Integer> searched, boolean knowsBean) {

  public static final int PAGE = 2_000;

  /** Includes the children that should run but do not, because only their stored state shows their deliveries. Blocks. */
  public static ParkedChildren of(LocalOperator node, String bean, String after, int segments) {
    List<SupervisedBean> beans = node.beans().stream()
        .filter(
            each -> bean.isEmpty() || BeanNames.all(each).stream().anyMatch(bean::equalsIgnoreCase))
        .toList();
    List<Integer> open = open(node, IntStream.range(0, segments).boxed().toList());
    Set<String> parked = node.host().deliveries().parkedByChild().keySet();
    TreeSet<String> names = new TreeSet<>();
    HeldChild.forEachOf(node.segments(), beans, (child, entry) -> {
      boolean candidate = parked.contains(child)
          || (entry.isPassivated()
              ? entry.parked() > 0
              : node.host().find(child).isEmpty());
      if (candidate && child.compareTo(after) > 0 && names.add(child) && names.size() > PAGE) {
        names.pollLast();
      }
    });
    return new ParkedChildren(List.copyOf(names), open(node, open), !beans.isEmpty());
  }

  private static List<Integer> open(LocalOperator node, List<Integer> segments) {
    return segments.stream()
        .filter(segment -> node.segments().registrar(segment) != null)
        .toList();
  }
}
