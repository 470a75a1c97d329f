package io.supervised.engine.feature.unit;

import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.call.CallRouter;
import io.supervised.engine.call.CallSender;
import io.supervised.engine.child.activation.ChildHost;
import io.supervised.engine.child.commit.CallerTransaction;
import io.supervised.engine.child.executor.ChildThreads;
import io.supervised.engine.feature.unique.ClaimCluster;
import io.supervised.engine.segment.command.OperationContext;
import io.supervised.engine.segment.command.RegistrarClient;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** The units of work that a node coordinates, and the roles of its children in them. */
public record UnitFeature(NodeUnits units, UnitRoles roles) {

  /**
   * Connects units of work to a node.
   *
   * @param repeatsUnits whether a test wants each repeatable unit to be repeated once
   * @param transaction that of the current thread
   * @param available whether children run on both sides of a network partition
   */
  public static UnitFeature install(
      ChildHost host,
      ChildThreads threads,
      CallRouter router,
      OperationContext operations,
      RegistrarClient registrars,
      ClaimCluster claims,
      FormatGate formats,
      BooleanSupplier repeatsUnits,
      Supplier<Optional<CallerTransaction>> transaction,
      boolean available) {
    CallSender sender = router.sender();
    NodeUnits units = new NodeUnits(
        threads,
        new UnitTransport(sender),
        new ClusterRecords(operations, registrars, router),
        claims,
        formats,
        repeatsUnits,
        transaction,
        available);
    UnitRoles roles = new UnitRoles(units);
    roles.attachTo(host);
    sender.addFilter(new JoiningFilter(sender, host.chains()));
    return new UnitFeature(units, roles);
  }
}
