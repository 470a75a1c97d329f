package io.supervised.spi;

import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Sends the messages of a library with the JTA transaction of the calling thread. Each is a row in the database of the
 * store. Its {@link OutboxReceiver} gets it if, and only after, that transaction commits, whichever nodes fail. Thread-safe.
 *
 * <p>Each message has a <i>subject</i>, which names the child that it concerns. The messages of one subject are handed over
 * one at a time, in the order in which they were sent. The commit does not wait for the handoff, so a library passes each
 * other access to a subject through {@link #read}, {@link #await} or {@link #awaitCommitted}.
 *
 * <p>The methods that block throw {@link io.supervised.NotExecutedException} if the handoff fails, or exceeds the deadline
 * of a call.
 *
 * <p>Only Supervised implements this interface, and a release can add methods to it.
 *
 * @see io.supervised.Supervisor#outbox
 */
public interface Outbox {

  /**
   * {@return whether this thread has a JTA transaction that a message must join} It is false once that transaction has
   * committed, and in a unit of work that commits together with it.
   *
   * @throws IllegalStateException if the thread has both a unit of work and a transaction that commits separately
   */
  boolean joinsTransaction();

  /**
   * {@return whether this thread runs the call of an entity whose state follows the thread's transaction} The reliable
   * messages of that entity then follow it too.
   */
  boolean isFollowedByEntity();

  /** {@return an outbox whose {@link #joinsTransaction} is always false} */
  Outbox outsideTransaction();

  /**
   * Adds messages to the transaction of this thread, with the thread's call context.
   *
   * @param messages by their subjects
   * @param lane null, or a name that orders messages of different subjects: this node hands them over one at a time, in
   *     the order of their commits. A failure of the handoff or of the node can change that order.
   * @throws IllegalStateException if the store cannot join the transaction, or the transaction has ended. If the database
   *     refuses a row, the transaction is also marked for rollback.
   */
  void send(Map<String, byte[]> messages, @Nullable String lane);

  /**
   * As {@link #send}, but the messages are handed over in their order, and after those of the sequence that any node has committed
   * before this call. No failure changes that order. Each message costs a further row and several statements.
   *
   * @param messages by their subjects
   * @param sequence differs from all subjects. {@link #awaitCommitted} takes it as the subject of all its messages.
   */
  void sendInSequence(Map<String, byte[]> messages, String sequence);

  /**
   * As {@link #send}, but each message precedes those that this transaction has already sent for its subject. It can thus
   * withdraw them before they take effect.
   *
   * @param messages by their subjects
   */
  void sendFirst(Map<String, byte[]> messages);

  /**
   * {@return whether the transaction of this thread has sent a message}
   *
   * @param subject of that message
   */
  boolean hasSent(String subject);

  /**
   * Blocks until the messages that this node has committed are handed over. It does not query the database.
   *
   * @param subject of those messages
   */
  void awaitOwn(String subject);

  /**
   * Blocks until the messages that any node has committed are handed over. It queries the database.
   *
   * @param subject of those messages
   * @return false if the application cannot have such messages
   */
  boolean awaitCommitted(String subject);

  /**
   * Reads a subject, which is absent only if no committed message creates it.
   *
   * @param <V> what is read
   * @param subject as for {@link #send}
   * @param read runs once or twice on this thread
   * @return its last result
   */
  default <V> Optional<V> read(String subject, Supplier<Optional<V>> read) {
    awaitOwn(subject);
    return read.get().or(() -> awaitCommitted(subject) ? read.get() : Optional.empty());
  }

  /**
   * As {@link #read}, for a wait without a thread.
   *
   * @param <V> the result
   * @param subject as for {@link #send}
   * @param wait begins the wait in the call context of this thread, and again if that fails with a
   *     {@link io.supervised.NoSuchChildException}
   * @return the outcome of the last wait, which ends if this future is cancelled
   */
  <V extends @Nullable Object> CompletableFuture<V> await(
      String subject, Supplier<CompletionStage<V>> wait);
}
