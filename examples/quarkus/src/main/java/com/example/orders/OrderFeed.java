package com.example.orders;

import io.smallrye.mutiny.Multi;
import io.smallrye.mutiny.Uni;
import io.smallrye.mutiny.infrastructure.Infrastructure;
import io.smallrye.mutiny.subscription.MultiEmitter;
import io.supervised.ClusterNode;
import io.supervised.Entities;
import io.supervised.event.ClusterWide;
import io.supervised.event.NodeDown;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Streams the orders of the whole cluster to the browsers that are connected to this node. */
@ApplicationScoped
public class OrderFeed {

  /** A browser that falls further behind is disconnected, and catches up when it reconnects. */
  private static final int MAX_BACKLOG = 1_000;

  @Inject
  Entities<Order> orders;

  private final Set<MultiEmitter<? super Order.View>> browsers = ConcurrentHashMap.newKeySet();

  /** All orders and their changes. It subscribes before it reads, so no change falls in between. */
  Multi<Order.View> stream() {
    Multi<Order.View> changes =
        Multi.createFrom().<Order.View>emitter(this::subscribe, MAX_BACKLOG);
    Multi<Order.View> existing = Uni.createFrom()
        .item(this::readAll)
        .runSubscriptionOn(Infrastructure.getDefaultWorkerPool())
        .onItem()
        .disjoint();
    return Multi.createBy().merging().streams(changes, existing);
  }

  private void subscribe(MultiEmitter<? super Order.View> browser) {
    browsers.add(browser);
    browser.onTermination(() -> browsers.remove(browser));
  }

  private List<Order.View> readAll() {
    return orders
        .ids()
        .flatMap(id -> orders.ifExists(id).stream())
        .map(Order::view)
        .filter(order -> !order.steps().isEmpty())
        .toList();
  }

  void push(@Observes @ClusterWide Order.View order) {
    browsers.forEach(browser -> browser.emit(order));
  }

  /** Events are delivered at most once, so the last ones of a dead node may be missing. */
  void reconnectAll(@Observes @NodeDown ClusterNode node) {
    browsers.forEach(MultiEmitter::complete);
  }
}
