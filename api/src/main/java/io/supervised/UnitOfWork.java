package io.supervised;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.ElementType.TYPE;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import jakarta.enterprise.util.Nonbinding;
import jakarta.interceptor.InterceptorBinding;
import java.lang.annotation.Documented;
import java.lang.annotation.Inherited;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * Makes a method and all the calls that it makes to entities commit together, or not at all.
 *
 * <pre>
 * &#64;UnitOfWork
 * public void transfer(&#64;IdempotencyKey String key, String to, long cents) {
 *   add(-cents);
 *   accounts.get(to).add(cents);
 * }</pre>
 *
 * <p>The method belongs to a {@link SupervisedEntity} or to an ordinary CDI bean. The blocking calls to entities that it makes on its own thread join the unit, and so do the calls that those make. Units are strictly
 * serializable with each other and with ordinary calls. The states, reminders, messages and events of all entities commit with the unit, as does the creation of a called entity. The
 * caller gets the result when all entities have applied the unit.
 *
 * <p>An exception of the method rolls everything back, and reaches the caller unchanged. So does an exception of any joined call, even if the method catches it. A {@link
 * NotExecutedException} means that the unit has had no effect. After an {@link OutcomeUnknownException}, it has taken effect completely or not at all; an {@link IdempotencyKey} makes
 * it safe to repeat.
 *
 * <p>An annotated method of an ordinary bean that is called in a unit joins that unit. If it throws after it has changed
 * an entity, the whole unit is rolled back, even if the calling method catches the exception.
 *
 * <p>A unit that conflicts with another one, or loses a node, is rolled back and repeated until its {@link Deadline}. <strong>The method can therefore run several times</strong>, and
 * should have no effect outside entities. An entity gets new copies of its arguments for each attempt. The node never changes the
 * arguments of an ordinary bean, and repeats its unit only while they are values that serialize to the same bytes. With any other
 * argument, such as a lambda, in a JTA transaction of its caller, or once it has committed one, the unit runs once, as with
 * {@link #repeat() repeat = false}. A unit that is rolled back and cannot be repeated throws a {@link UnitAbortedException}.
 *
 * <p>If an interceptor such as {@code @Retry} or {@code @Fallback} continues after a failed run of the method, nothing
 * of that run commits. If the run cannot be rolled back alone, the unit fails with an {@link IllegalStateException}.
 *
 * <p>Call entities only on the method's own thread, because the call of another thread is no part of the unit. The deployment
 * fails if it finds such a call.
 *
 * <p>{@link Entities#read} and {@link Entities#ifExists} see the changes of the unit, which is repeated unless their answers still hold at its
 * end. Queries take no lock and see only committed states, so check their results by calls. A
 * lookup that cannot join, or a query of a type that the unit has changed,
 * rolls the unit back with an {@link IllegalStateException}.
 *
 * <p>A unit refuses asynchronous and one-way calls, watches, calls to children that are no entities, and operations on other children, such as their deletion. With {@code @Transactional} and {@link TransactionalState}, the
 * rows that the annotated method of an entity writes commit with the unit. No other transaction takes part.
 *
 * <p>As with any interceptor binding, a call that a bean makes to its own method begins no unit. The deployment
 * fails for such calls.
 * These checks are incomplete, and {@link AcceptUnsafe} accepts a single finding.
 *
 * <p>On a type, the annotation applies to all methods.
 *
 * <p>An argument of an ordinary bean is a value if it is a supported value, whether or not the allow list has its class. It
 * is none if it is or refers to a lambda, a proxy, a bean with a normal scope, the instance of a child, an object of the JDK
 * that is not a common value or collection, an object of an inner class or of a subclass of a JDK class, or more than 1,000
 * objects. Nor is an object with a transient field or a serial form of its own, unless it has an adapter, because its bytes
 * could hide a change. The comparison does not cover static fields, or the fields of a bean or an enum constant.
 *
 * <p>Each ordinary bean has its own idempotency keys, whose arguments and results must be supported values. They expire
 * after {@code supervised.bean.supervised-unit-key.expire-after}, by default 24 hours. A key on the method of a participant
 * protects only that call. A unit that skips such a call as a repetition fails with an {@link IdempotencyConflictException}
 * if it makes another change, unless it repeats all calls with that key and only adds calls to further entities.
 *
 * <p>With {@code @Asynchronous} of Fault Tolerance, each attempt of an ordinary bean is a unit on the other thread, and a
 * fallback has no unit. Return a completed future, and take no idempotency key. With {@code @Timeout}, at most one such
 * attempt commits, but one that ends just as its time expires can commit although the caller gets the {@code
 * TimeoutException}.
 *
 * <p>A call in a unit may overtake an earlier asynchronous or one-way call to the same entity. If the order matters, wait
 * for that call before the unit begins.
 *
 * <p>The deployment fails if the method is private or static, has an asynchronous result without {@code @Asynchronous}, or
 * has a transaction with {@code @Transactional} outside an entity with {@link TransactionalState}. It also fails if an
 * ordinary bean has the annotation only in an interface, if an entity has it only through a stereotype or on a {@link
 * Concurrent} method, if the entity cannot take part in units, or if the bean has kept state but is no entity.
 */
@InterceptorBinding
@Documented
@Inherited
@Retention(RUNTIME)
@Target({TYPE, METHOD})
public @interface UnitOfWork {

  /** The maximum number of entities that one unit can call. A unit that calls more is rolled back. */
  int MAX_ENTITIES = 1_000;

  /**
   * Whether the node may repeat the method. With {@code false}, the unit runs once for each call, and waits for its
   * locks until its {@link Deadline}. Its lookups lock their entities too. It throws a {@link UnitAbortedException} if it
   * deadlocks with other units, loses a participant or runs out of time. Units that call their entities in the same
   * order never deadlock.
   *
   * <p>If another unit calls the method, that whole unit is not repeated. An interceptor such as {@code @Retry} still
   * repeats the method, and so does the retry of a reminder, a message or a keyed call.
   *
   * <p>Such a unit also throws that exception in place of one that advises a retry, such as an {@link OverloadedException},
   * which is then its cause. A participant cannot make its unit run once, so such a method in a participant fails a unit
   * that may be repeated.
   *
   * @return false for a method that changes its arguments, or whose arguments other threads change
   */
  @Nonbinding
  boolean repeat() default true;
}
