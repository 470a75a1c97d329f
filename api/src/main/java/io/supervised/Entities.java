package io.supervised;

import io.supervised.event.EntityEnded;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The entities of one {@link SupervisedEntity} type, by id. Inject it, or use {@link Supervisor#entities}. Thread-safe. A session or view bean can hold it.
 *
 * <pre>
 * &#64;Inject Entities&lt;Order&gt; orders;
 *
 * orders.get(42).add("tea");
 * Optional&lt;Status&gt; status = orders.ifExists(42).map(Order::status);
 * orders.delete(42);</pre>
 *
 * <p>An id is any text of 1 to {@value #MAX_ID_LENGTH} Unicode code points, and is compared exactly. A {@code long} or a {@code UUID} stands
 * for its text, so {@code 42} and {@code "42"} are the same id. Each type has its own ids. All methods throw
 * {@link IllegalArgumentException} for a null id. For an empty or too long id, {@code ifExists}, {@code read} and {@code delete} find no entity, and
 * the other methods throw that exception.
 *
 * <p>{@link #ifExists(String)}, {@link #ids()} and {@link #count()} cover active and passivated entities on all nodes, and activate none. They
 * throw {@link NotExecutedException} if this node is not running, has lost quorum, or cannot give a current answer within
 * {@code supervised.call.deadline}.
 *
 * <p>The calls, lookups, reads and deletions of one entity are linearizable; {@code ids} and {@code count} are not, but omit every entity
 * whose deletion was acknowledged before they began. If the class has a {@link Creates} method, only calls to such methods create an entity.
 *
 * <p>{@code ids} and {@code count} include every entity whose creation was acknowledged before they began. They throw
 * {@link StateUnavailableException} if a segment has lost all its replicas, or if passivated entities live in a
 * database that is unreachable.
 *
 * <p>{@code @RolesAllowed} or {@code @DenyAll} on the entity's class also restricts {@code read}, {@code ids}, {@code count}, {@code delete} and
 * each page of a query, which throw {@link CallDeniedException}. {@code ifExists} also admits a user who may call any method of the entity. An
 * entity needs no role to read or delete itself.
 *
 * <p>Only Supervised implements this interface, and a release can add methods to it.
 *
 * @param <T> the entity class or one of its interfaces
 */
public interface Entities<T> {

  /** The maximum length of an id, in Unicode code points. */
  int MAX_ID_LENGTH = 200;

  /**
   * Returns a {@linkplain Child#proxy proxy} of an entity, without any remote call. A call through it creates the entity if it does not exist.
   *
   * @param id the id
   * @return the proxy
   */
  default T get(String id) {
    return child(id).proxy();
  }

  /**
   * As {@link #get(String)}, for an id that is a number.
   *
   * @param id the id
   * @return the proxy
   */
  default T get(long id) {
    return get(Long.toString(id));
  }

  /**
   * As {@link #get(String)}, for an id that is a UUID.
   *
   * @param id the id
   * @return the proxy
   */
  default T get(UUID id) {
    return get(id.toString());
  }

  /**
   * Returns a reference to an entity, for asynchronous calls, deadlines, idempotency keys and reliable messages. A call or message through it
   * creates the entity if it does not exist. Its {@link Child#name() name} identifies the entity in the methods of {@link Supervisor}.
   *
   * @param id the id
   * @return the reference
   */
  Child<T> child(String id);

  /**
   * As {@link #child(String)}, for an id that is a number.
   *
   * @param id the id
   * @return the reference
   */
  default Child<T> child(long id) {
    return child(Long.toString(id));
  }

  /**
   * As {@link #child(String)}, for an id that is a UUID.
   *
   * @param id the id
   * @return the reference
   */
  default Child<T> child(UUID id) {
    return child(id.toString());
  }

  /**
   * Returns a proxy of an entity if it exists. Neither this method nor the proxy ever creates an entity: if the entity is deleted or expires
   * meanwhile, a call throws {@link NoSuchChildException}. The proxy cannot be serialized. This method waits for the node that is
   * responsible for the id, and sees every creation and deletion that was acknowledged before. In a {@link UnitOfWork}, it
   * also sees the creations and deletions of that unit, which commits only if the answer still holds.
   *
   * @param id the id
   * @return the proxy; empty if the entity does not exist
   */
  Optional<T> ifExists(String id);

  /**
   * As {@link #ifExists(String)}, for an id that is a number.
   *
   * @param id the id
   * @return the proxy; empty if the entity does not exist
   */
  default Optional<T> ifExists(long id) {
    return ifExists(Long.toString(id));
  }

  /**
   * As {@link #ifExists(String)}, for an id that is a UUID.
   *
   * @param id the id
   * @return the proxy; empty if the entity does not exist
   */
  default Optional<T> ifExists(UUID id) {
    return ifExists(id.toString());
  }

  /**
   * Returns fields of the last committed state of an entity. It sees every call that was acknowledged before, and no change that can still be
   * rolled back or lost. It does not wait for a running call, runs no method of the entity, and needs the roles of its class. It neither creates nor
   * activates the entity, and delays neither its passivation nor its expiry.
   *
   * <p>In a {@link UnitOfWork}, it also sees the changes of that unit, which is repeated unless the answer still holds
   * at its end. A repetition may activate and lock the entity as a call does. It still creates no entity and delays no expiry.
   *
   * <pre>{@code
   * record Summary(String id, Status status, List<Line> lines) {}
   *
   * Optional<Summary> summary = orders.read(42, Summary.class);
   * }</pre>
   *
   * <p>This method blocks for up to {@code supervised.call.deadline}. This node decodes the state as an activation would, so the values are
   * copies. A field that the state lacks has the value that the entity's constructor without parameters assigns.
   *
   * @param <V> the type of the view
   * @param id the id
   * @param view a record whose components are {@code String id} and {@link Keep} fields, with their names and their types or supertypes
   * @return the view; empty if the entity does not exist, or its first call is still running
   * @throws IllegalArgumentException if the record does not fit, if one of its fields is {@link Secret} or has a declared type that contains such
   *     a field, or if the entity has no state with {@link Durability#EACH_CALL}
   * @throws IllegalStateException if this node lacks the bean, or the record refuses the values
   * @throws StateUnavailableException if the state is lost, or this release of the application cannot read it
   * @throws NotExecutedException if the responsible node does not answer in time
   * @throws SerializationException if the state is on another node, and is larger than {@code supervised.call.max-bytes}
   */
  <V extends Record> Optional<V> read(String id, Class<V> view);

  /**
   * As {@link #read(String, Class)}, for an id that is a number.
   *
   * @param <V> the type of the view
   * @param id the id
   * @param view a record of the id and kept fields
   * @return the view; empty if the entity does not exist
   */
  default <V extends Record> Optional<V> read(long id, Class<V> view) {
    return read(Long.toString(id), view);
  }

  /**
   * As {@link #read(String, Class)}, for an id that is a UUID.
   *
   * @param <V> the type of the view
   * @param id the id
   * @param view a record of the id and kept fields
   * @return the view; empty if the entity does not exist
   */
  default <V extends Record> Optional<V> read(UUID id, Class<V> view) {
    return read(id.toString(), view);
  }

  /**
   * Returns fields of the state with which an entity has ended, to the observer of that end. The result is the same in
   * each repetition of the event, even if another entity has the id by then. It calls and creates no entity.
   *
   * <pre>{@code
   * void restock(@Observes @Durable EntityEnded ended) {
   *   carts.lastState(ended, Content.class).ifPresent(stock::add);
   * }
   * }</pre>
   *
   * @param <V> the type of the view
   * @param ended the event that the observer on this thread is receiving
   * @param view a record as for {@link #read(String, Class)}
   * @return the view; empty if the entity was of another type or supervisor, or never had a state
   * @throws IllegalArgumentException as {@link #read(String, Class)} does, so a {@link Secret} field cannot be read
   * @throws IllegalStateException if this thread does not run an observer of that event; or if a successor has replaced
   *     the state while the undelivered events of that id exceeded the size limit of a state
   * @throws StateUnavailableException if this release of the application cannot read the state
   */
  <V extends Record> Optional<V> lastState(EntityEnded ended, Class<V> view);

  /**
   * Deletes an entity with its state, reminders and idempotency keys, with the guarantees of {@link Supervisor#terminateChild}. It never
   * creates the entity, and activates it only if it may have undelivered messages or durable events, or the application observes
   * {@link io.supervised.event.EntityEnded}. The id can be used again, and then starts with an
   * empty state. One invocation deletes at most one entity, even across a failover.
   *
   * <p>This method waits for the running call, unless that is {@link Concurrent}: until the shutdown timeout, or longer
   * if the entity has messages to deliver. A message that such a call sends after the deletion gets only one attempt.
   * If that call deletes the entity itself, this method returns false. The entity keeps its instance until its last
   * delivery, so {@link Supervisor#children} still lists it. The next entity with its id waits for the messages, and
   * for up to a second for the durable events, which it then takes over.
   *
   * <p>If the entity has to be activated and fails to start, the node tries again while the cause is an outage or an
   * overload of the cluster or of a database, and gives up after two other failures in a row. The deadline is
   * {@code supervised.call.deadline} plus the entity's shutdown timeout.
   *
   * @param id the id
   * @return false if the entity did not exist
   * @throws IllegalStateException if the entity has undelivered messages or events, but cannot start; it is not deleted
   * @throws NotExecutedException if the entity certainly was not deleted
   * @throws OutcomeUnknownException if the deletion is not confirmed in time; it can be repeated
   */
  boolean delete(String id);

  /**
   * As {@link #delete(String)}, for an id that is a number.
   *
   * @param id the id
   * @return false if the entity did not exist
   */
  default boolean delete(long id) {
    return delete(Long.toString(id));
  }

  /**
   * As {@link #delete(String)}, for an id that is a UUID.
   *
   * @param id the id
   * @return false if the entity did not exist
   */
  default boolean delete(UUID id) {
    return delete(id.toString());
  }

  /** {@return an unordered stream of all ids, read one page at a time} The guarantees of {@link #ids(String, int)} apply. */
  Stream<String> ids();

  /**
   * Returns one page of the ids. An entity that exists from the first page to the last is on exactly one page, even if it is passivated,
   * activated or failed over meanwhile. An entity that is created or deleted meanwhile may be omitted. A cursor is valid on every node.
   *
   * @param from {@link IdPage#next} of the previous page; null for the first page
   * @param limit the maximum page size, at least 1
   * @return the page
   * @throws IllegalArgumentException if the limit is less than 1, or {@code from} is not a cursor
   */
  IdPage ids(@Nullable String from, int limit);

  /** {@return the number of entities} The cost grows with the number of children in the cluster. */
  long count();

  /**
   * Returns a query of all entities, to be restricted by their {@link Indexed} fields.
   *
   * @return the query, which has not run yet
   * @throws IllegalStateException if this node lacks the bean
   */
  EntityQuery query();
}
