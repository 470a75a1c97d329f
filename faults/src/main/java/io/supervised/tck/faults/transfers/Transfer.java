package io.supervised.tck.faults.transfers;

import java.util.SplittableRandom;

/** A payment from one account to another. */
public record Transfer(int id, int from, int to, long cents) {

  /** Derives a transfer from its id, so that the driver and the nodes need to exchange only ids. */
  static Transfer of(int id, int accounts) {
    SplittableRandom random = new SplittableRandom(id);
    int from = random.nextInt(accounts);
    return new Transfer(
        id, from, (from + random.nextInt(1, accounts)) % accounts, random.nextInt(1, 10_000));
  }
}
