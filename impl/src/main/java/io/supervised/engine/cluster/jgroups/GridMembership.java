package io.supervised.engine.cluster.jgroups;

import org.jgroups.View;
import org.jgroups.conf.ClassConfigurator;
import org.jgroups.protocols.pbcast.GMS;
import org.jgroups.util.ByteArray;
import org.jgroups.util.Digest;
import org.jspecify.annotations.Nullable;

/**
 * The membership of the data grid: that of JGroups, which passes views on in the order in which it takes them. JGroups alone can pass on
 * two that come close together in the wrong order. Then the channel and its flow control go by the older one, and send nothing to who is only in
 * the newer one. Public for JGroups, which makes it.
 */
public final class GridMembership extends GMS {

  /** Speaks with the usual membership of other nodes. */
  public GridMembership() {
    setId(ClassConfigurator.getProtocolId(GMS.class));
  }

  @Override
  public void init() throws Exception {
    super.init();
    merger = new GridMerger(this);
  }

  @Override
  public void installView(View view, @Nullable Digest digest) {
    lock.lock();
    try {
      super.installView(view, digest);
    } finally {
      lock.unlock();
    }
  }

  /** As it travels in a message, without a digest. */
  static ByteArray bytes(View view) {
    return marshal(view, null);
  }
}
