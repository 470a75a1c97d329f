package io.supervised.cdi;

import io.supervised.cdi.log.ExtensionLog;
import io.supervised.cdi.server.ApplicationDataGrid;
import io.supervised.cdi.transaction.CommitGuard;
import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.base.thread.DaemonThreads;
import io.supervised.engine.call.broadcast.Subscriptions;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.executor.InterruptibleWork;
import io.supervised.engine.node.event.SupervisorListener;
import io.supervised.engine.node.options.Configuration;
import jakarta.enterprise.inject.spi.BeanManager;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The node of one container: the engine, and the thread of asynchronous observers. Start and stop are idempotent. */
final class ContainerNode {

  private static final int MOST_WAITING = 100_000;

  private final ThreadPoolExecutor asynchronous;
  private final ApplicationDataGrid dataGrid;
  private final ClusterSupervisor supervisor;
  private final EndOfProcess endOfProcess = new EndOfProcess(this::stop);
  private boolean stopped;
  private volatile boolean abandoned;

  ContainerNode(
      Configuration configuration,
      List<SupervisedBean> beans,
      Subscriptions subscriptions,
      BeanManager container,
      ContainerAdapter adapter,
      Executor contexts,
      SupervisorListener telemetry,
      ClassLoader loader) {
    this.asynchronous = new ThreadPoolExecutor(
        1,
        1,
        0,
        TimeUnit.SECONDS,
        new LinkedBlockingQueue<>(MOST_WAITING),
        DaemonThreads.factory("supervised-async-observers", loader),
        (task, full) -> ExtensionLog.LOG.asyncObserversBehind(MOST_WAITING));
    this.dataGrid = new ApplicationDataGrid(container);
    CommitGuard commits = new CommitGuard(container);
    EventPublisher publisher = new EventPublisher(
        container,
        adapter,
        task -> asynchronous.execute(
            () -> InterruptibleWork.ofObserver(() -> abandoned).run(task)),
        task -> contexts.execute(() -> commits.aroundObserver(task)));
    this.supervisor = new ClusterSupervisor(
        configuration.in(configuration.cluster().withDataGrid(dataGrid)),
        beans,
        subscriptions,
        SupervisorListener.all(telemetry, publisher),
        loader);
  }

  ClusterSupervisor supervisor() {
    return supervisor;
  }

  synchronized void start() {
    if (!stopped) {
      supervisor.start();
      endOfProcess.await();
    }
  }

  /** Called before {@link #start}: until then, the first use of the supervisor starts the node. */
  synchronized void startWhenNeeded(Executor starter) {
    if (!stopped) {
      endOfProcess.await();
      supervisor.startWhenNeeded(starter);
    }
  }

  synchronized void stop() {
    stopped = true;
    supervisor.close();
    endOfProcess.forget();
    dataGrid.release();
    asynchronous.shutdown();
    try {
      if (!asynchronous.awaitTermination(1, TimeUnit.SECONDS)) {
        abandonObservers();
      }
    } catch (InterruptedException stop) {
      abandonObservers();
      Thread.currentThread().interrupt();
    }
  }

  private void abandonObservers() {
    abandoned = true;
    asynchronous.shutdownNow();
  }
}
