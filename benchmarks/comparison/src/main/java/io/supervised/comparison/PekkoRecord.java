package io.supervised.comparison;

import io.supervised.comparison.PekkoProduction.Cbor;
import java.util.HashMap;
import java.util.Map;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityContext;
import org.apache.pekko.cluster.sharding.typed.javadsl.EntityTypeKey;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;

/** A record of YCSB in Pekko. An event has only the changed fields, and a read is answered from memory. */
final class PekkoRecord
    extends PekkoEntity<PekkoRecord.Command, PekkoRecord.Updated, PekkoRecord.Fields> {
  static final EntityTypeKey<Command> TYPE = EntityTypeKey.create(Command.class, "record");

  interface Command extends Cbor {}

  record Read(ActorRef<Fields> replyTo) implements Command {}

  record Update(Map<String, String> changes, ActorRef<Done> replyTo) implements Command {}

  record Updated(Map<String, String> changes) implements Cbor {}

  record Fields(Map<String, String> values) implements Cbor {}

  PekkoRecord(EntityContext<Command> entity) {
    super(entity);
  }

  @Override
  public Fields emptyState() {
    return new Fields(Map.of());
  }

  @Override
  public CommandHandler<Command, Updated, Fields> commandHandler() {
    return newCommandHandlerBuilder()
        .forAnyState()
        .onCommand(Read.class, (fields, read) -> Effect().reply(read.replyTo(), fields))
        .onCommand(
            Update.class,
            update -> Effect()
                .persist(new Updated(update.changes()))
                .thenReply(update.replyTo(), fields -> Done.done()))
        .build();
  }

  /** Copies the fields, because a reply or a snapshot may still refer to them. */
  @Override
  public EventHandler<Fields, Updated> eventHandler() {
    return (fields, updated) -> {
      Map<String, String> values = new HashMap<>(fields.values());
      values.putAll(updated.changes());
      return new Fields(values);
    };
  }
}
