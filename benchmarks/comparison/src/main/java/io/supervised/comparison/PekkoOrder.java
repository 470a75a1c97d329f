package io.supervised.comparison;

import static java.util.Objects.requireNonNull;

import io.supervised.comparison.PekkoProduction.Cbor;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.PostStop;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.RecoveryCompleted;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.SignalHandler;
import org.jspecify.annotations.Nullable;

/**
 * An {@link Order} in Pekko, which its first payment creates. A deletion is an event that empties the state, after
 * which the actor stops. The earlier events stay in the journal, as is usual in event sourcing.
 */
final class PekkoOrder extends PekkoEntity<PekkoOrder.Command, PekkoOrder.Event, PekkoOrder.State> {
  static final EntityTypeKey<Command> TYPE = EntityTypeKey.create(Command.class, "order");

  interface Command extends Cbor {}

  /** Is answered with the sum of all payments. */
  record Pay(int cents, ActorRef<Long> replyTo) implements Command {}

  /** Is answered with whether the order existed. */
  record Delete(ActorRef<Boolean> replyTo) implements Command {}

  interface Event extends Cbor {}

  record Created(Order order) implements Event {}

  record Paid(int cents) implements Event {}

  record Deleted() implements Event {}

  record State(@Nullable Order order) implements Cbor {}

  private final EntityContext<Command> entity;
  private final ActorRef<Command> self;

  private PekkoOrder(EntityContext<Command> entity, ActorRef<Command> self) {
    super(entity);
    this.entity = entity;
    this.self = self;
  }

  static Behavior<Command> create(EntityContext<Command> entity) {
    return Behaviors.setup(actor -> new PekkoOrder(entity, actor.getSelf()));
  }

  @Override
  public State emptyState() {
    return new State(null);
  }

  @Override
  public CommandHandler<Command, Event, State> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(Pay.class, this::pay)
        .onCommand(Delete.class, this::delete)
        .build();
  }

  private Effect<Event, State> pay(State before, Pay pay) {
    Event event = before.order() == null
        ? new Created(Order.sample().pay(pay.cents()))
        : new Paid(pay.cents());
    return Effect()
        .persist(event)
        .thenReply(pay.replyTo(), after -> requireNonNull(after.order()).paid());
  }

  private Effect<Event, State> delete(State before, Delete delete) {
    return Effect()
        .persist(new Deleted())
        .thenRun(() -> entity.getShard().tell(new ClusterSharding.Passivate<>(self)))
        .thenReply(delete.replyTo(), after -> before.order() != null);
  }

  @Override
  public EventHandler<State, Event> eventHandler() {
    return newEventHandlerBuilder()
        .forAnyState()
        .onEvent(Created.class, created -> new State(created.order()))
        .onEvent(
            Paid.class, (state, paid) -> new State(requireNonNull(state.order()).pay(paid.cents())))
        .onEvent(Deleted.class, deleted -> emptyState())
        .build();
  }

  @Override
  public SignalHandler<State> signalHandler() {
    int number = Integer.parseInt(entity.getEntityId());
    return newSignalHandlerBuilder()
        .onSignal(RecoveryCompleted.instance(), state -> LiveCounters.began(number))
        .onSignal(PostStop.instance(), state -> LiveCounters.ended(number))
        .build();
  }
}
