package io.supervised.cdi.model;

import io.supervised.Receive;

/** The type by which accounts send to each other, in every release. */
public interface Payee {
  @Receive
  void on(Account.Add message);

  @Receive
  void on(Account.Refundable message);

  @Receive
  void on(Account.Parkable message);
}
