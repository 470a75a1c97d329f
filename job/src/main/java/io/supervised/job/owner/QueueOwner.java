package io.supervised.job.owner;

import static java.util.Objects.requireNonNull;

import io.supervised.AfterRestore;
import io.supervised.ByReference;
import io.supervised.ChildContext;
import io.supervised.ClusterNode;
import io.supervised.Creates;
import io.supervised.Deadline;
import io.supervised.Keep;
import io.supervised.Pipelined;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.Secret;
import io.supervised.StateUnavailableException;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.job.core.Answer;
import io.supervised.job.core.Exchange;
import io.supervised.job.core.QueueMachine;
import io.supervised.job.core.Repair;
import io.supervised.job.core.Reply;
import io.supervised.job.core.Request;
import io.supervised.job.core.Surroundings;
import io.supervised.job.core.Value;
import io.supervised.job.rows.LostPageException;
import io.supervised.spi.ChildActivation;
import io.supervised.spi.Operable;
import io.supervised.spi.OperatedUnder;
import io.supervised.spi.Relay;
import jakarta.annotation.PostConstruct;
import jakarta.annotation.PreDestroy;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * <b>Internal:</b> the owner of one queue. It runs the {@link QueueMachine} on rows whose latest commit is its state, so one write
 * covers all that an exchange carries.
 */
@Relay
@Pipelined
@OperatedUnder(StorageRules.class)
@SupervisedEntity(name = QueueOwner.NAME, passivateAfter = "365d") // it publishes the metrics
public class QueueOwner implements Operable {

  public static final String NAME = "supervised-queue";
  public static final String ACCEPT_LOSS = "accept-loss";

  /** For which a queue that has met a lost page refuses all, before it looks for that page again. */
  private static final Duration AFTER_LOSS = Duration.ofSeconds(5);

  /** A loss stays listed for this time after it was last met. */
  private static final Duration LOSS_SHOWN = Duration.ofDays(1);

  private record Loss(String message, Instant met) {}

  /** Tells how long the queues of this node retain an ended job. */
  public interface Retention {
    Duration ofEndedJobs();
  }

  @Inject
  ChildContext self;

  @Inject
  Supervisor supervisor;

  @Inject
  LocalOwners owners;

  @Inject
  Retention retention;

  @Keep
  @Secret
  private byte[] commit = {};

  /** Null before the first turn, and after a failed one. */
  private transient @Nullable Session session;

  private transient @Nullable Loss loss;
  private transient boolean failing;

  @SuppressWarnings("NullAway.Init")
  private transient Alarm alarm;

  /** What belongs to one opening of the rows. */
  private static final class Session {
    final Opening opening;
    final QueueMachine machine;
    final Nudges nudges;
    final CallbackSender callbacks;

    /** The commit that its heap continues; null during a turn. */
    byte @Nullable [] commit;

    Session(Opening opening, QueueMachine machine, Nudges nudges, CallbackSender callbacks) {
      this.opening = opening;
      this.machine = machine;
      this.nudges = nudges;
      this.callbacks = callbacks;
    }
  }

  private record Outside(
      long now, Map<String, ClusterNode> nodes, long retention, CallbackSender callbacks)
      implements Surroundings {
    @Override
    public Set<String> members() {
      return nodes.keySet();
    }

    @Override
    public boolean send(Value callback) {
      return callbacks.send(callback);
    }
  }

  /** For the container. */
  public QueueOwner() {}

  @PostConstruct
  void prepare() {
    alarm = new Alarm(self, this::tick);
  }

  /** A rollback calls it too, after which a turn at once would only fail again. */
  @AfterRestore
  void resume() {
    alarm.reset();
    alarm.after(failing ? Opening.AFTER_FAILURE : Duration.ZERO);
  }

  @Creates
  @ByReference
  Reply exchangeOrCreate(Exchange exchange) {
    return exchange(exchange);
  }

  /** Neither side changes an exchange or its reply, whose copies would take a fifth of a job's CPU time. */
  @ByReference
  Reply exchange(Exchange exchange) {
    return turn((present, outside) -> {
      present.nudges.heardFrom(exchange.node());
      return present.machine.exchange(exchange, outside);
    });
  }

  @Receive
  void due(Alarm.Due reminder) {
    alarm.reset();
    tick();
  }

  private void tick() {
    if (isStopped(self.now())) {
      alarm.after(AFTER_LOSS);
      return;
    }
    var _ = turn((present, outside) -> {
      present.nudges.forgetFailures();
      present.machine.tick(outside);
      return outside;
    });
  }

  private <T> T turn(BiFunction<Session, Outside, T> work) {
    Instant now = self.now();
    if (isStopped(now)) {
      throw new StateUnavailableException(requireNonNull(loss).message());
    }
    failing = true;
    try {
      Session present = session != null && Arrays.equals(session.commit, commit) ? session : open();
      present.commit = null;
      Map<String, ClusterNode> nodes = new HashMap<>();
      supervisor.nodes().forEach(node -> nodes.put(node.incarnation().toString(), node));
      Outside outside =
          new Outside(Micros.of(now), nodes, Micros.of(retention.ofEndedJobs()), present.callbacks);
      T result = work.apply(present, outside);
      present.nudges.send(present.machine, nodes);
      publish(present.machine.condition(), present.opening.rows.failure(), now);
      commit = present.opening.commit(present.machine, outside.now());
      present.commit = commit;
      failing = false;
      return result;
    } catch (LostPageException lost) {
      close();
      LocalOwners.Reading last = owners.readings().get(self.id());
      publish(
          last == null
              ? (Answer.Condition) Answer.ofEmptyQueue(new Request.Survey())
              : last.condition(),
          Optional.of(lost),
          now);
      throw new StateUnavailableException(requireNonNull(loss).message());
    } finally {
      if (failing) {
        alarm.after(Opening.AFTER_FAILURE);
      }
    }
  }

  private boolean isStopped(Instant now) {
    return loss != null
        && session == null
        && Duration.between(loss.met(), now).abs().compareTo(AFTER_LOSS) < 0;
  }

  private Session open() {
    close();
    alarm.reset();
    Opening opening = new Opening(self, supervisor, owners.cache(), alarm, commit, lost -> {
      throw lost;
    });
    ChildActivation activation = supervisor.currentActivation().orElseThrow();
    session = new Session(
        opening,
        new QueueMachine(
            opening.rows,
            UUID.randomUUID().getLeastSignificantBits(),
            supervisor.libraryNode().maxStateSize() / 4),
        new Nudges(supervisor, activation, self.id(), () -> alarm.after(Opening.AFTER_FAILURE)),
        new CallbackSender(activation, pages(), supervisor.codec(QueueOwner.class)));
    return session;
  }

  private EntityPages pages() {
    return new EntityPages(supervisor, self.id());
  }

  private void publish(Answer.Condition condition, Optional<Throwable> failure, Instant now) {
    if (failure.orElse(null) instanceof LostPageException lost) {
      String message = OwnerMessages.lostPage(
          self.id(), pages().childOf(lost.page()), Repair.describe(lost.keys()));
      if (loss == null || !loss.message().equals(message)) {
        OwnerMessages.logLoss(message);
      }
      loss = new Loss(message, now);
    } else if (loss != null && loss.met().plus(LOSS_SHOWN).isBefore(now)) {
      loss = null;
    }
    owners.publish(
        self.id(),
        new LocalOwners.Reading(
            condition,
            Optional.ofNullable(loss)
                .map(Loss::message)
                .or(() -> failure.map(cause -> OwnerMessages.pagesFail(self.id(), cause))),
            self::now));
  }

  private void close() {
    if (session != null) {
      session.opening.close();
    }
    session = null;
  }

  @PreDestroy
  void stop() {
    close();
    owners.withdraw(self.id());
  }

  // ---- operators

  @Override
  @ReadOnly
  public OperatorView operatorView() {
    return loss == null
        ? new OperatorView(Map.of("pages", "none is known to be lost"), List.of(), List.of())
        : new OperatorView(Map.of("pages", loss.message()), List.of(), List.of(ACCEPT_LOSS));
  }

  /** Reads and rewrites all pages. */
  @Override
  @Deadline("1d")
  public void performOperatorAction(String action) {
    close();
    List<LostPageException> slots = new ArrayList<>();
    Opening damaged = new Opening(self, supervisor, owners.cache(), alarm, commit, slots::add);
    try {
      long now = Micros.of(self.now());
      damaged.rows.acceptLoss(
          !slots.isEmpty(),
          doubtful ->
              OwnerMessages.logLossAccepted(self.id(), Repair.run(damaged.rows, doubtful, now)));
      commit = damaged.rows.snapshot();
    } finally {
      damaged.close();
    }
    loss = null;
    failing = false;
    resume();
  }
}
