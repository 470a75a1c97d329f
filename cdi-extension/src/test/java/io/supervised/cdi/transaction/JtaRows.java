package io.supervised.cdi.transaction;

import com.arjuna.ats.jta.TransactionManager;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Stands for a table: a row appears only if the transaction of its thread commits. Thread-safe. */
public final class JtaRows {

  private final List<String> committed = new CopyOnWriteArrayList<>();
  private final Map<String, CompletableFuture<Void>> completions = new ConcurrentHashMap<>();

  public void insert(String row) throws RollbackException, SystemException {
    TransactionManager.transactionManager()
        .getTransaction()
        .registerSynchronization(new Synchronization() {
          @Override
          public void beforeCompletion() {}

          @Override
          public void afterCompletion(int status) {
            if (status == Status.STATUS_COMMITTED) {
              committed.add(row);
            }
            completionOf(row).complete(null);
          }
        });
  }

  /** Completes when the transaction of a row has committed or rolled back. */
  public CompletableFuture<Void> completionOf(String row) {
    return completions.computeIfAbsent(row, unknown -> new CompletableFuture<>());
  }

  public List<String> committed() {
    return List.copyOf(committed);
  }
}
