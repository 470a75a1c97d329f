package io.supervised.faults.combination.bank;

import io.supervised.ChildContext;

/** What the beans tell the test. No rollback undoes it. */
public interface Witness {

  void booked(ChildContext account, Transfer transfer);

  /** An attempt of a unit begins to call its accounts. */
  void attempted(Transfer transfer);

  /** That attempt ends, because a call has failed. */
  void refused(Transfer transfer, String account);

  /** That attempt has got all its accounts. */
  void admitted(Transfer transfer);

  /** The unit was aborted. If its caller repeats the request, that is another unit, with an age of its own. */
  void aborted(Transfer transfer);

  void violated(String invariant);
}
