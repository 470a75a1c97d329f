package io.supervised.faults.combination.disturbance;

import io.supervised.faults.combination.run.Server;
import io.supervised.faults.combination.run.Trial;
import java.util.List;

/** A network partition separates a node from the others, and heals. The node keeps its clients and its database. */
public final class Partition extends Absence {

  @Override
  void separate(Trial trial, Server absent, List<Server> others, Runnable action) {
    if (trial.random().nextBoolean()) {
      trial.note(absent.name() + " is cut off");
      absent.cutOff(others, action);
    } else {
      trial.note(absent.name() + " is cut off, and its data grid splits");
      absent.split(action);
    }
  }
}
