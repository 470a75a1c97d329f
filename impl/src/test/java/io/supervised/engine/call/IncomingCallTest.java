package io.supervised.engine.call;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.engine.base.stub.MethodTable;
import io.supervised.engine.base.wire.ByteBudget;
import io.supervised.engine.call.IncomingCalls.Arrival;
import io.supervised.engine.call.admission.Admission;
import io.supervised.engine.call.frame.CallHeaders;
import io.supervised.engine.call.frame.CallId;
import io.supervised.engine.call.frame.RefusalReason;
import io.supervised.engine.call.location.PlainChildren;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.InstanceFactory.Instance;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.child.mailbox.CallChains;
import io.supervised.engine.child.mailbox.Callee;
import io.supervised.engine.child.mailbox.Delivery;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.NoReferences;
import io.supervised.engine.codec.allow.AllowList;
import io.supervised.engine.core.member.NodeId;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class IncomingCallTest {

  private final List<String> answers = new ArrayList<>();

  @Test
  void a_failure_to_send_the_reply_is_not_reported_as_an_exception_of_the_method()
      throws Exception {
    Instance instance = new Answering();
    Queueing child = new Queueing();
    NodeId self = new NodeId(new UUID(0, 1));
    Codec codec = new Codec(
        AllowList.of(List.of(), List.of()),
        List.of(),
        getClass().getClassLoader(),
        1_000,
        NoReferences.INSTANCE);
    FixedCluster cluster = new FixedCluster(self, List.of(self), Map.of());
    IncomingCalls incoming = new IncomingCalls(new LocalCallContext(
        cluster,
        (PlainChildren) name -> child,
        new CallChains(),
        codec,
        new CallOutcomes(codec, cluster),
        new Admission(ByteBudget.quarterOfHeap(), cluster, () -> 0),
        (millis, task) -> {},
        () -> 0,
        ContextPropagation.NONE));
    incoming.dispatch(
        new Arrival(
            self,
            new CallId(1, 2),
            "child",
            MethodTable.key(Oracle.class),
            MethodTable.key(Oracle.class.getMethod("answer")),
            guard -> new Object[0],
            0,
            1,
            List.of(),
            CallHeaders.NONE,
            null,
            null,
            false),
        new Failing());
    Delivery call = child.queued.get(0);

    assertThatThrownBy(() -> call.perform(instance)).isInstanceOf(OutOfMemoryError.class);
    assertThat(answers).containsExactly("returned 42");
  }

  public static class Oracle {
    public int answer() {
      return 42;
    }
  }

  private static final class Queueing implements Callee {
    private final List<Delivery> queued = new ArrayList<>();

    @Override
    public SupervisedBean bean() {
      return SupervisedBean.of("child", Oracle.class, InstanceFactory.of(Oracle::new));
    }

    @Override
    public void enqueue(Delivery call) {
      queued.add(call);
    }

    @Override
    public boolean performNow(Delivery call) {
      return false;
    }
  }

  private static final class Answering implements Instance {

    @Override
    public @Nullable Object invoke(Method method, @Nullable Object[] arguments) {
      return new Oracle().answer();
    }

    @Override
    public void destroy() {
      throw new AssertionError("not of interest here");
    }
  }

  private final class Failing implements ReplyTo {

    @Override
    public void returned(@Nullable Object value) {
      answers.add("returned " + value);
      throw new OutOfMemoryError("for the answer");
    }

    @Override
    public void threw(Throwable thrown) {
      answers.add("threw " + thrown);
    }

    @Override
    public void changesOthers() {
      answers.add("changes others");
    }

    @Override
    public void abandoned() {
      answers.add("abandoned");
    }

    @Override
    public void refused(RefusalReason reason, String detail) {
      answers.add("refused " + reason);
    }
  }
}
