package io.supervised.engine.call;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.call.BeanMethods.Target;
import io.supervised.engine.call.frame.CallHeaders;
import io.supervised.engine.call.location.PlainChildren;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.commit.CallMode;
import io.supervised.engine.child.mailbox.CallChains;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.NoReferences;
import io.supervised.engine.codec.allow.AllowList;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class DirectCallTest {

  private final List<String> items = new ArrayList<>(List.of("apple"));

  @Test
  void a_result_is_copied_before_the_next_call_can_change_it() throws Throwable {
    CallSimulation simulation = new CallSimulation(1, CallSimulation.Scenario.ALL_STAY);
    Codec codec = new Codec(
        AllowList.of(List.of(), List.of()),
        List.of(),
        DirectCallTest.class.getClassLoader(),
        1_000,
        NoReferences.INSTANCE);
    Method method = DirectCallTest.class.getDeclaredMethod("items");
    CallPlan plan = CallPlan.of(DirectCallTest.class, DirectCallTest.class, method);
    SimulatedNode node = simulation.nodes.get(0);
    LocalCallContext local = new LocalCallContext(
        node,
        (PlainChildren) name -> null,
        new CallChains(),
        codec,
        new CallOutcomes(codec, node),
        node.calls().admission(),
        (millis, task) -> {},
        () -> 0,
        ContextPropagation.NONE);
    DirectCall call = new DirectCall(
        new OutgoingCall("cart", plan, new Object[0], null, 0, CallHeaders.NONE),
        DirectCallTest.class,
        new Target(method, false, CallMode.of(method.getDeclaringClass(), method), Map.of()),
        List.of(),
        local);
    call.perform(new Answering());
    items.add("pear");
    assertThat(requireNonNull(call.outcome()).get()).isEqualTo(List.of("apple"));
  }

  List<String> items() {
    return items;
  }

  private final class Answering implements Instance {

    @Override
    public @Nullable Object invoke(Method method, @Nullable Object[] arguments) {
      return items();
    }

    @Override
    public void destroy() {
      throw new AssertionError("not of interest here");
    }
  }
}
