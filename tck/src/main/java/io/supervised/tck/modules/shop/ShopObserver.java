package io.supervised.tck.modules.shop;

import io.supervised.ClusterNode;
import io.supervised.event.ClusterWide;
import io.supervised.event.NodeUp;
import io.supervised.tck.lifetime.Logbook;
import io.supervised.tck.modules.library.ModuleNames;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;

/** An ordinary bean that observes events outside the main module. */
@ApplicationScoped
public class ShopObserver {

  void up(@Observes @NodeUp ClusterNode node) {
    Logbook.record("shop: node event", () -> ModuleNames.requireThreadIn("shop"));
  }

  void visited(@Observes @ClusterWide ShopChild.Visit visit) {
    Logbook.record("shop: cluster-wide event", () -> ModuleNames.requireThreadIn("shop"));
  }
}
