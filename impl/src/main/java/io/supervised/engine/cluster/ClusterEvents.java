package io.supervised.engine.cluster;

import io.supervised.engine.core.member.GridView;
import io.supervised.engine.core.member.Placement;
import io.supervised.engine.core.replica.RejoinRule.Verdict;

/** Notifies the node of changes in the data grid. Called on Infinispan threads, so an implementation only passes them to another thread. */
public interface ClusterEvents {

  /** The members of the grid or its consistent hash have changed. */
  void gridChanged(Placement placement, GridView grid);

  /** Asked when partitions of the data grid meet. Must not block. */
  default Verdict verdict() {
    return Verdict.MERGE_ALL;
  }
}
