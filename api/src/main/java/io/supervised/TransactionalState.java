package io.supervised;

import static java.lang.annotation.ElementType.TYPE;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Documented;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Writes the kept state of a bean's children to the database store inside the JTA transaction of each method. The state and the application's
 * rows then commit together, and agree after a crash at any point. A node that has lost the child cannot commit either of them.
 *
 * <pre>{@code
 * @TransactionalState
 * @SupervisedEntity
 * public class Shipment {
 *   @Inject EntityManager entityManager;
 *   @Keep private int parcels;
 *
 *   @Transactional
 *   public void add(Parcel parcel) {
 *     parcels++;
 *     entityManager.persist(parcel);
 *   }
 * }
 * }</pre>
 *
 * <p>{@code supervised.store.data-source} must name the JTA data source that has the application's rows; XA is not needed. The deployment fails
 * without a database store, without kept state, or with a {@link Concurrent} method that is not {@link ReadOnly}.
 *
 * <p>A bean with transactions and {@link Durability#EACH_CALL} needs no annotation if each JTA unit in {@code persistence.xml} names that data source.
 * If such a bean uses another resource without XA, the server refuses its commits. {@code @AcceptUnsafe("SUPV02804")} on its
 * constructor then lets the state commit separately, so that a crash can leave a change in the rows alone.
 *
 * <p>The annotation implies {@link Durability#EACH_CALL}, which also covers changes outside transactions. If the state cannot be written, the
 * transaction rolls back and the caller gets the cause. A child cannot start while the database is unavailable.
 *
 * <p>The node reads the state's row after each commit, and follows it whatever the transaction manager reports. The
 * caller gets an {@link OutcomeUnknownException} if the row cannot be read, or has a commit that was reported as
 * failed. Back up the whole database with its own tools, because a backup of the children lacks the application's rows.
 *
 * <p>The row also decides about the call's idempotency key, reminders, messages, unit of work, creation or deletion. If
 * it lacks the commit, the caller gets the container's exception, or a {@link SupervisedException} if the transaction
 * manager has reported a success. If it cannot be read, the child restarts from it when the database returns. The node
 * repeats a keyed call, a reminder or a reliable message instead of reporting an unknown outcome, and it takes effect
 * once. An interceptor can change what the caller gets, but not the state.
 *
 * <p>{@code UserTransaction.commit()} throws the same exceptions. After an {@link OutcomeUnknownException}, a further
 * {@code begin()} in that call throws it again, because the new transaction could be a repetition. If the first one has
 * committed, a repetition of the call with the same key fails without running.
 *
 * <p>A call costs three statements in addition to the usual write, and each commit rewrites all pending reminders and
 * messages.
 */
@Documented
@Inherited
@Retention(RUNTIME)
@Target(TYPE)
public @interface TransactionalState {}
