package io.supervised.tck.faults.transfers;

import io.supervised.Child;
import io.supervised.ChildContext;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;

/** An account that starts at zero and may be overdrawn. It records its transfers for the audit, but does not deduplicate them. */
@Supervised(onDemand = true, names = "account-[0-9]+", passivateAfter = "10s")
public class Account {

  @Inject
  ChildContext self;

  @Inject
  Supervisor supervisor;

  @Keep
  private long cents;

  @Keep
  private List<Integer> debits = new ArrayList<>();

  @Keep
  private List<Integer> credits = new ArrayList<>();

  static Child<Account> of(Supervisor supervisor, int number) {
    return supervisor.child(Account.class, "account-" + number);
  }

  /** Debits this account, notifies the receiver, and returns the transfer's id. */
  public int debit(Transfer transfer, boolean reliably) {
    Child<Account> receiver = of(supervisor, transfer.to());
    if (reliably) {
      self.sendReliably(receiver, transfer);
    } else {
      receiver.send(transfer);
    }
    cents -= transfer.cents();
    debits.add(transfer.id());
    return transfer.id();
  }

  @Receive
  void credit(Transfer transfer) {
    cents += transfer.cents();
    credits.add(transfer.id());
  }

  @ReadOnly
  public Statement statement() {
    return new Statement(cents, List.copyOf(debits), List.copyOf(credits));
  }
}
