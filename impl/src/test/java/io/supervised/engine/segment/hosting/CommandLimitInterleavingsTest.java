package io.supervised.engine.segment.hosting;

import org.jetbrains.lincheck.datastructures.ModelCheckingOptions;
import org.jetbrains.lincheck.datastructures.Operation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("interleavings")
class CommandLimitInterleavingsTest {

  @Test
  void a_command_is_accepted_exactly_when_the_limit_is_not_reached() {
    new ModelCheckingOptions()
        .threads(2)
        .actorsPerThread(3)
        .actorsBefore(1)
        .actorsAfter(1)
        .iterations(10)
        .invocationsPerIteration(100)
        .check(Commands.class);
  }

  public static class Commands {

    private final CommandLimit limit = new CommandLimit(1);

    @Operation
    public boolean enter() {
      return limit.enter();
    }

    @Operation
    public void leave() {
      limit.leave();
    }
  }
}
