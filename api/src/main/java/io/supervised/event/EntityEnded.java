package io.supervised.event;

/**
 * Tells that an entity was deleted or has expired, so that a projection can remove what it keeps about it.
 *
 * <pre>{@code
 * void remove(@Observes @Durable EntityEnded ended, EventDelivery delivery) { }
 * }</pre>
 *
 * <p>The entity commits this {@link Durable} event with its end, so it is delivered at least once: after all other events of that entity, and
 * before those of the next entity with its id. It is fired only on a node that has an observer of exactly this type. A passivated entity is then
 * activated once more before it ends, and the event costs two or more further writes. If it cannot start, and the cause is not an
 * outage, it ends without the event, and the problem {@code messages-dropped} reports that.
 *
 * <p>{@link io.supervised.Entities#lastState} returns the state with which the entity has ended. A
 * {@link io.supervised.ReadOnly} call of the observer to that id creates no entity: it throws
 * {@link io.supervised.NoSuchChildException} unless a successor exists. Any other call, including a keyed one or one through
 * another thread or child, can create a new entity.
 *
 * @param type the {@linkplain io.supervised.SupervisedEntity#name name} of the entity's type, such as {@code order}
 * @param id the id of the entity
 * @param expired true if it was idle for its {@code expireAfter}, and false if it was deleted
 */
public record EntityEnded(String type, String id, boolean expired) {}
