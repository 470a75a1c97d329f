package io.supervised.cdi.transaction;

import io.supervised.cdi.definition.LibraryBeans;
import io.supervised.cdi.server.ApplicationContexts;
import io.supervised.cdi.server.RequestContexts;
import io.supervised.engine.child.commit.CallerTransaction;
import io.supervised.engine.feature.outbox.OutboxContainer;
import io.supervised.spi.OutboxReceiver;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.transaction.Status;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/** Connects the outbox to the transactions and the beans of a container. Thread-safe. */
public final class JtaContainer implements OutboxContainer {

  private final BeanManager container;
  private final LibraryBeans libraries;
  private final ApplicationContexts contexts;
  private final RequestContexts requests;
  private final TransactionRegistry registry;
  private final boolean runsTests;

  /** A runtime without transactions must not pay for a failing look-up in each request. */
  private volatile boolean unsupported;

  public JtaContainer(
      BeanManager container,
      LibraryBeans libraries,
      ApplicationContexts contexts,
      boolean runsTests) {
    this.container = container;
    this.libraries = libraries;
    this.contexts = contexts;
    this.requests = new RequestContexts(container);
    this.registry = new TransactionRegistry(container);
    this.runsTests = runsTests;
  }

  /** Looks the registry up in the application's contexts, because other threads may lack its JNDI name. */
  @Override
  public List<OutboxReceiver> receivers() {
    AtomicBoolean available = new AtomicBoolean();
    contexts.execute(() -> available.set(registry.isAvailable()));
    unsupported = !available.get() && !contexts.areCaptured(); // a server has transactions
    return unsupported ? List.of() : libraries.instancesOf(OutboxReceiver.class, container);
  }

  /** Whether this thread has a transaction, in any status. */
  boolean isInTransaction() {
    return !unsupported && registry.isAvailable() && registry.isInTransaction();
  }

  @Override
  public Optional<CallerTransaction> transaction() {
    return !isInTransaction()
        ? Optional.empty()
        : registry
            .registry()
            .filter(present -> present.getTransactionStatus() != Status.STATUS_COMMITTED)
            .map(ThreadTransaction::new);
  }

  @Override
  public void runInRequest(Runnable code) {
    contexts.execute(() -> requests.get(() -> {
      code.run();
      return code;
    }));
  }

  @Override
  public boolean runsTests() {
    return runsTests;
  }
}
