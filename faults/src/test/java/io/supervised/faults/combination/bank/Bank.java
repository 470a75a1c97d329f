package io.supervised.faults.combination.bank;

import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Supervisor;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** The application on one node, for its clients and its beans. */
@ApplicationScoped
public class Bank {
  public static final String BRANCH = "north";
  public static final String MANAGER = "manager";

  /**
   * What the test deploys on a node.
   *
   * @param work how long a unit computes after each call, while it holds its locks
   * @param dead whether the node is killed, although its threads still run
   */
  public record Installation(
      Class<? extends Account> release,
      Duration work,
      Witness witness,
      BooleanSupplier dead,
      Map<Class<?>, Object> externals) {}

  @Inject
  Supervisor supervisor;

  @Inject
  Installation installation;

  @Inject
  Instance<Object> beans;

  public <T> T bean(Class<T> type) {
    return beans.select(type).get();
  }

  public <T> Entities<T> entities(Class<T> type) {
    return supervisor.entities(type);
  }

  public Entities<? extends Account> accounts() {
    return entities(installation.release());
  }

  public Account account(String id) {
    return accounts().get(id);
  }

  public Witness witness() {
    return installation.witness();
  }

  /** Books all parts of a transfer in the caller's unit. */
  public void book(Transfer transfer) {
    visit(transfer, transfer.accounts(), account -> account.book(transfer));
  }

  /** Makes the calls of the caller's unit. The second release also uses its new method for some transfers. */
  public void visit(Transfer transfer, List<String> ids, Consumer<Account> calls) {
    witness().attempted(transfer);
    for (String id : ids) {
      try {
        Account account = account(id);
        calls.accept(account);
        if (account instanceof NextAccount next && transfer.number() % 4 == 0) {
          next.points();
        }
      } catch (RuntimeException failed) {
        if (!installation.dead().getAsBoolean()) {
          witness().refused(transfer, id);
        }
        throw failed;
      }
      LockSupport.parkNanos(installation.work().toNanos());
    }
    witness().admitted(transfer);
  }

  public void sendCredits(ChildContext sender, Transfer transfer) {
    transfer
        .payees()
        .forEach(id -> sender.sendReliably(accounts().child(id), new Account.Credit(transfer)));
  }

  /** Stands for a system outside the cluster. All nodes share one instance of each class. */
  public <T> T external(Class<T> type, Supplier<T> initial) {
    return type.cast(installation.externals().computeIfAbsent(type, absent -> initial.get()));
  }
}
