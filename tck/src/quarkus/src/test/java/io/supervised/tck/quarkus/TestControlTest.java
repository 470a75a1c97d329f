package io.supervised.tck.quarkus;

import static org.assertj.core.api.Assertions.assertThat;

import io.quarkus.test.junit.QuarkusTest;
import io.supervised.ChildContext;
import io.supervised.ChildSpec;
import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.Supervised;
import io.supervised.Supervisor;
import io.supervised.SupervisorName;
import io.supervised.junit.TestControl;
import jakarta.inject.Inject;
import org.junit.jupiter.api.Test;

/** The tests of the Quarkus example cover the passing of time. */
@QuarkusTest
class TestControlTest {

  @Supervised(instances = 2, durability = Durability.EACH_CALL)
  public static class Dial {
    @Inject
    ChildContext self;

    @Keep
    private int turns;

    public String turn() {
      return self.index() + ":" + ++turns;
    }
  }

  @Inject
  TestControl control;

  @Inject
  Supervisor supervisor;

  @Inject
  @SupervisorName("billing")
  Supervisor billing;

  @Test
  void a_reset_starts_the_declared_children_afresh_and_ends_the_others() {
    supervisor.child(Dial.class, "dial-1").call(Dial::turn);
    supervisor.terminateChild("dial-0");
    billing.startChild(ChildSpec.of(Dial.class).named("spare").build());

    control.reset();

    assertThat(supervisor.child(Dial.class, "dial-0").call(Dial::turn)).isEqualTo("0:1");
    assertThat(supervisor.child(Dial.class, "dial-1").call(Dial::turn)).isEqualTo("1:1");
    assertThat(billing.exists("spare")).isFalse();
  }
}
