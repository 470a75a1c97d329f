package io.supervised.faults.combination.run;

import io.supervised.cdi.Application;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.DeliveryControl;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.cluster.GridInput;
import io.supervised.engine.node.Node;
import io.supervised.engine.node.NodePartition;
import io.supervised.engine.node.probe.NodeFaults;
import io.supervised.engine.testing.BackupCluster;
import io.supervised.faults.combination.bank.Bank;
import jakarta.enterprise.event.Observes;
import jakarta.enterprise.inject.Default;
import jakarta.enterprise.inject.literal.NamedLiteral;
import jakarta.enterprise.inject.spi.AfterBeanDiscovery;
import jakarta.enterprise.inject.spi.Extension;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;

/** One node of the bank, in a container of its own. */
public final class Server {
  private final String name;
  private final Application application;
  private final ClusterSupervisor supervisor;
  private final Bank bank;
  final AtomicInteger requests = new AtomicInteger();
  private final ProcessState process;
  private final GridInput input;

  /** Provides what an application server would. */
  public static class Resources implements Extension {
    private final Bank.Installation installation;
    private final DataSource source;

    Resources(Bank.Installation installation, DataSource source) {
      this.installation = installation;
      this.source = source;
    }

    void add(@Observes AfterBeanDiscovery discovery) {
      discovery.addBean().types(Bank.Installation.class).createWith(context -> installation);
      discovery
          .addBean()
          .types(DataSource.class, Object.class)
          .qualifiers(NamedLiteral.of("bank"), Default.Literal.INSTANCE)
          .name("bank")
          .createWith(context -> source);
    }
  }

  Server(String name, ProcessState process, Delays frames, Application application) {
    this.name = name;
    this.process = process;
    this.application = application;
    this.supervisor = application.supervisor();
    this.bank = application.get(Bank.class);
    this.input = GridInput.of(faults().cluster(), frames::apply);
  }

  public String name() {
    return name;
  }

  public ClusterSupervisor supervisor() {
    return supervisor;
  }

  public Bank bank() {
    return bank;
  }

  /** Runs an operator's command, which must succeed, and returns its output. */
  public String command(Object... words) {
    return BackupCluster.command(supervisor, 0, words);
  }

  /** Whether the process would have ended, so that no client could learn what its threads still report. */
  boolean isDead() {
    return process.isDead();
  }

  /**
   * Ends all traffic of the node, but leaves its sockets open. Nodes that are killed together then take nothing over.
   */
  void silence() {
    process.die();
    faults().network().silence(true);
    faults().cluster().isolate();
  }

  /** Closes its sockets at once, and completes when its threads have ended. */
  CompletableFuture<Void> crash() {
    return CompletableFuture.runAsync(
        () -> {
          faults().appearDead();
          node().parts().routing.calls.close(); // or its children would wait for their deadlines
          node()
              .parts()
              .configuration
              .cluster()
              .store()
              .filter(store -> store.isShared())
              .ifPresent(store -> store.abandon());
          FaultInjection.crash(supervisor);
          stop();
        },
        task -> new Thread(task, "supervised-" + name + "-crash").start());
  }

  /** Loses all messages between this node and the others while an action runs. The connections stay open. */
  public void cutOff(List<Server> others, Runnable action) {
    faults().network().silence(true);
    try {
      input.cutOff(others.stream().map(other -> other.input).toList(), action);
    } finally {
      faults().network().silence(false);
    }
  }

  /** As {@link #cutOff}, but the data grid splits at once, and so both sides complete their pending writes alone. */
  public void split(Runnable action) {
    NodePartition partition = new NodePartition(node());
    try {
      action.run();
    } finally {
      partition.heal();
    }
  }

  /**
   * Holds back the node's protocol, frames and database requests while an action runs, and delivers them afterwards. Its
   * other threads continue until they need one of these.
   */
  public void pause(List<Server> others, Runnable action) {
    synchronized (node().parts().loop) { // each step of the protocol takes this monitor
      process.pauseDuring(
          () -> input.cutOff(others.stream().map(other -> other.input).toList(), action));
    }
  }

  void stop() {
    application.close();
  }

  private NodeFaults faults() {
    return node().faults();
  }

  private Node node() {
    return DeliveryControl.node(supervisor).orElseThrow();
  }
}
