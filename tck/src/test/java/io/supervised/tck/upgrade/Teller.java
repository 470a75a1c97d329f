package io.supervised.tck.upgrade;

import io.supervised.Entities;
import io.supervised.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Makes a transfer in the unit of an ordinary bean, whose coordinator can be on a node of the other version. */
@ApplicationScoped
public class Teller {

  @Inject
  Entities<Account> accounts;

  @UnitOfWork
  public int transfer(String from, String to, String reference) {
    accounts.get(from).received(); // a call that changes nothing has another vote
    accounts.get(to).received();
    int number = accounts.get(from).send();
    accounts.get(to).receive(reference);
    return number;
  }
}
