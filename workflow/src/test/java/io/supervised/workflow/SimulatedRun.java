package io.supervised.workflow;

import io.supervised.ChildContext;
import io.supervised.Entities;
import io.supervised.Supervisor;
import io.supervised.engine.NodeFailures;
import io.supervised.engine.child.ledger.RetryDelays;
import io.supervised.engine.codec.reflect.ObjectPath;
import io.supervised.spi.ChildActivation;
import io.supervised.spi.ValueCodec;
import io.supervised.workflow.Protocol.ContinueRunInUnit;
import io.supervised.workflow.Protocol.RunCommand;
import io.supervised.workflow.Protocol.RunMail;
import io.supervised.workflow.Protocol.RunRequest;
import io.supervised.workflow.Protocol.SentSignal;
import java.lang.reflect.Field;
import java.lang.reflect.Proxy;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;

/** The real driver and inbox of one run, on a node that consists of a clock, a reminder and a stored journal. */
final class SimulatedRun {

  private static final List<Field> JOURNAL = Values.fieldsOf(Journal.class);
  private static final List<Field> OPERATION = Values.fieldsOf(Operation.class);

  private record Reminder(Instant due, boolean inUnit) {}

  private final Object node = Proxy.newProxyInstance(
      getClass().getClassLoader(),
      new Class<?>[] {ChildActivation.class, ValueCodec.class},
      (proxy, method, arguments) -> answer(method.getName(), arguments));
  private final WorkflowInbox inbox = new WorkflowInbox();
  private final Queue<RunMail> mail = new ArrayDeque<>();
  private final Replay.Code code;
  private Instant now = Instant.EPOCH;
  private Reminder reminder;
  private RunDriver driver;
  private Journal journal;
  private Journal checkpoint;
  private Journal stored;

  /** The writes besides the one that ends each turn. */
  int extraWrites;

  @SuppressWarnings("UnnecessaryAssignment") // there is no container
  SimulatedRun(Replay.Code code) {
    this.code = code;
    inbox.self = fake(ChildContext.class);
    inbox.supervisor = fake(Supervisor.class);
    driver = new RunDriver(this, code, inbox.self, inbox.supervisor);
    journal = driver.start(null);
    commit();
  }

  Journal stored() {
    return stored;
  }

  void post(RunRequest request) {
    if (request == RunCommand.CANCEL) {
      driver.expectCancellation();
    }
    inbox.post("run", request);
  }

  boolean hasMail() {
    return !mail.isEmpty();
  }

  boolean isDue() {
    return !reminder.due().isAfter(now);
  }

  void deliverMail() {
    driver.receive(journal, mail.remove().request());
    commit();
  }

  /** Waits for the reminder and runs its turn, whose commit a crash may prevent. */
  void fireReminder(boolean crashes) {
    Reminder fired = reminder;
    now = isDue() ? now : fired.due();
    try {
      driver.advance(journal, fired.inUnit());
    } catch (Exception failed) {
      journal = copy(checkpoint);
      driver.rolledBack(journal, fired.inUnit(), failed);
    }
    if (crashes) {
      reminder = fired;
      activate();
    } else {
      commit();
    }
  }

  /** A passivation is the same to a run. */
  void move() {
    driver.handOff(journal);
    commit();
    activate();
  }

  private void activate() {
    journal = copy(stored);
    driver = new RunDriver(this, code, inbox.self, inbox.supervisor);
    driver.takeOver(journal);
    checkpoint = copy(journal);
  }

  private void commit() {
    checkpoint = copy(journal);
    stored = checkpoint;
  }

  private <T> T fake(Class<T> type) {
    return type.cast(Proxy.newProxyInstance(
        type.getClassLoader(), new Class<?>[] {type}, Proxy.getInvocationHandler(node)));
  }

  private Object answer(String method, Object[] arguments) throws NoSuchFieldException {
    return switch (method) {
      case "currentActivation" -> Optional.of(node);
      case "codec" -> node;
      case "entities" -> fake(Entities.class);
      case "beanClass" -> Scripted.class;
      case "callContext" -> List.of();
      case "encode" -> new byte[0];
      case "now" -> now;
      case "id", "name" -> journal == null ? "run" : journal.run.toString();
      case "isActive", "awaitCommittedUnits", "cancelReminder" -> true;
      case "child", "parkReminder" -> null;
      case "failures" -> new NodeFailures(() -> RetryDelays.EXACT);
      case "sendReliably" -> mail.add((RunMail) arguments[1]);
      case "read" ->
        Optional.of(new WorkflowInbox.Contents(
            ((List<?>) inboxField("signals"))
                .stream().map(SentSignal.class::cast).toList(),
            (Boolean) inboxField("cancelled")));
      case "remind" -> {
        reminder = new Reminder((Instant) arguments[1], arguments[2] instanceof ContinueRunInUnit);
        yield null;
      }
      case "replicateRestoredState" -> {
        stored = checkpoint;
        extraWrites++;
        yield true;
      }
      case "runInContext", "runGuarded" -> {
        ((Runnable) arguments[1]).run();
        yield null;
      }
      default -> throw new AssertionError("The simulated node lacks " + method);
    };
  }

  private Object inboxField(String name) throws NoSuchFieldException {
    Field field = WorkflowInbox.class.getDeclaredField(name);
    field.setAccessible(true);
    return ObjectPath.valueOf(field, inbox);
  }

  private static Journal copy(Journal original) {
    Journal copy = copy(JOURNAL, original, new Journal(null, List.of()));
    copy.operations.replaceAll(
        each -> copy(OPERATION, each, new Operation(each.name, each.kind, 0)));
    return copy;
  }

  private static <T> T copy(List<Field> fields, T from, T to) {
    try {
      for (Field field : fields) {
        Object value = field.get(from);
        field.set(to, value instanceof List<?> list ? new ArrayList<>(list) : value);
      }
      return to;
    } catch (IllegalAccessException refused) {
      throw new IllegalStateException(refused);
    }
  }
}
