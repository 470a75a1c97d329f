package io.supervised.faults.combination.disturbance;

import io.supervised.faults.combination.run.Database;
import io.supervised.faults.combination.run.Trial;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Connections break during their commits, before or after the database has committed. Their number is limited, because a unit
 * with many entities may not commit at all while every third write fails.
 */
public final class LostCommit extends DatabaseFault {

  @Override
  public void strike(Trial trial) {
    Random random = new Random(trial.random().nextLong());
    AtomicInteger left = new AtomicInteger(random.nextInt(30, 120));
    trial
        .cluster()
        .database()
        .over(
            commits -> {
              if (!commits || random.nextInt(3) > 0 || left.decrementAndGet() < 0) {
                return Database.Fate.ANSWERED;
              }
              return random.nextBoolean() ? Database.Fate.REQUEST_LOST : Database.Fate.REPLY_LOST;
            },
            () -> {
              trial.awaitRound();
              trial.awaitRound();
            });
  }
}
