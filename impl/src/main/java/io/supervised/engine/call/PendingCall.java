package io.supervised.engine.call;

import static java.util.Objects.requireNonNull;

import io.supervised.IdempotencyConflictException;
import io.supervised.NotExecutedException;
import io.supervised.SerializationException;
import io.supervised.engine.call.admission.Admission;
import io.supervised.engine.call.admission.CallKind;
import io.supervised.engine.call.admission.CallSize;
import io.supervised.engine.call.frame.CallFrame.Bytes;
import io.supervised.engine.call.frame.CallHeaders;
import io.supervised.engine.call.frame.CallId;
import io.supervised.engine.child.StartFailure;
import io.supervised.engine.child.ledger.CallIdentity;
import io.supervised.engine.child.ledger.LedgerLog;
import io.supervised.engine.child.mailbox.CallerThread;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.core.member.NodeId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * An outgoing call, from its creation until its outcome is known. It holds a copy of the arguments, as values or as
 * bytes.
 */
final class PendingCall implements Admission.Outgoing {

  static final String ARGUMENT = "argument";

  private final String child;
  private final CallPlan plan;
  private final Codec codec;
  private final @Nullable Object @Nullable [] values;
  private final byte @Nullable [] bytes;
  private final long createdAt;
  private final long timeoutNanos;
  private final List<String> chain;
  private final CallHeaders headers;
  private final @Nullable CallerThread callerThread;
  private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();
  private volatile @Nullable Transmission transmission;
  private volatile boolean repeated;
  private volatile Optional<StartFailure> startFailure = Optional.empty();
  private @Nullable NodeId refusedBy; // under the lock of its outbox
  private @Nullable DeliveryLimit delivery; // also under that lock
  private volatile boolean accepted;
  private volatile boolean unanswered;
  private volatile boolean sendingAllowed;
  private final CallSize size = new CallSize();

  /** Its place in the order of calls; 0 until an outbox has it. Guarded by the lock of that outbox. */
  long number;

  /** Whether the application continues meanwhile, and can rely on the order of its calls. Set before it is sent. */
  boolean asynchronous;

  /** The age from which it expires unless a host has it. Set before it is sent. */
  long maxUnsentNanos = Long.MAX_VALUE;

  /** Whether its unit of work is rolled back if the call is refused as deadlocked. */
  volatile boolean givesWay;

  /** Whether its read-only method has reported that it may change another child. */
  volatile boolean changesOthers;

  /** The incarnation of this node that has sent a call, the host that it went to, and the id that it was sent with. */
  record Transmission(NodeId sender, NodeId host, CallId id) {}

  /**
   * Creates a call.
   *
   * @param call has a deadline
   * @param local whether the child is probably on this node, so that the arguments are not encoded yet
   * @param chain the children that wait for it
   * @param callerThread runs it if the child is local; null if any thread may
   */
  PendingCall(
      OutgoingCall call,
      LocalCallContext node,
      boolean local,
      List<String> chain,
      @Nullable CallerThread callerThread) {
    this.child = call.child();
    this.plan = call.plan();
    this.codec = node.codec();
    this.createdAt = node.now() - call.waitedNanos();
    this.timeoutNanos = CallOptions.nanos(requireNonNull(call.within()));
    if (!local) {
      byte[] encoded = codec.encodeForWire(call.arguments(), ARGUMENT);
      this.values = null;
      this.bytes = encoded;
      size.add(encoded.length);
    } else if (plan.byReference()) {
      this.values = plan.localArguments(codec, call.arguments());
      this.bytes = null;
    } else {
      this.values = codec.isolateAll(call.arguments(), ARGUMENT, size);
      this.bytes = null;
    }
    this.chain = chain;
    this.headers = call.headers();
    this.callerThread = callerThread;
  }

  @Override
  public String child() {
    return child;
  }

  @Override
  public CallKind kind() {
    return LocalCallContext.kindOf(child, plan.key(), headers, limitsDeliveryOnly());
  }

  @Override
  public long methodKey() {
    return plan.type() ^ plan.key();
  }

  CallPlan plan() {
    return plan;
  }

  /**
   * The arguments for a child on this node. Encoded ones are decoded for each attempt, because the method may change
   * them.
   */
  @Nullable
  Object[] arguments() {
    if (values != null) {
      return values;
    }
    byte[] encoded = encodedArguments();
    return codec.decode(encoded, 0, encoded.length, ARGUMENT);
  }

  /**
   * The arguments for another node; throws {@link SerializationException} only if the call was prepared as a local one.
   * Such a call does not keep the bytes, because its size does not include them.
   */
  byte[] encodedArguments() {
    return bytes != null ? bytes : codec.encodeForWire(requireNonNull(values), ARGUMENT);
  }

  /** The result that another node has sent. */
  Outcome returned(Bytes result) {
    return () -> {
      try {
        return codec
            .decode(result.array(), result.offset(), result.length(), CallOutcomes.RESULT)[0];
      } catch (SerializationException unreadable) {
        throw CallOutcomes.unreadable(child, unreadable);
      }
    };
  }

  /** The estimated bytes that it retains, without arguments that are passed by reference. */
  @Override
  public CallSize size() {
    return size;
  }

  /** Records that it was refused or withdrawn, or has timed out. */
  void markUnanswered() {
    unanswered = true;
  }

  @Override
  public boolean isUnanswered() {
    return unanswered;
  }

  @Override
  public long timeoutNanos() {
    return timeoutNanos;
  }

  @Override
  public boolean mayStayUnsent() {
    return chain.isEmpty() && headers.joined() == null && !plan.returnsStage();
  }

  @Override
  public void allowSending() {
    sendingAllowed = true;
  }

  boolean isSendingAllowed() {
    return sendingAllowed;
  }

  @Override
  public boolean isSent() {
    return transmission != null;
  }

  @Override
  public long deadline() {
    return createdAt + (delivery == null ? timeoutNanos : CallOptions.MAX_DURATION.toNanos());
  }

  /** Lets the call wait in a mailbox and run for any time; to be called before an outbox has it. */
  void limitDeliveryOnly() {
    delivery = new DeliveryLimit(createdAt, timeoutNanos);
  }

  boolean limitsDeliveryOnly() {
    return delivery != null;
  }

  /** Records that a child had the call in its mailbox before it refused it. */
  void markAccepted() {
    accepted = true;
  }

  List<String> chain() {
    return chain;
  }

  CallHeaders headers() {
    return headers;
  }

  /** The headers of the next transmission. An earlier activation may have begun a unit of work, which keeps its age. */
  CallHeaders headersToSend(LongSupplier clock) {
    CallHeaders next = repeated && headers.identity() instanceof CallIdentity.Keyed key
        ? headers.withIdentity(new CallIdentity.Keyed(key.digest(), deadline() - createdAt))
        : headers;
    return accepted || repeated
        ? next.firstSentAt(System.currentTimeMillis()
            - TimeUnit.NANOSECONDS.toMillis(clock.getAsLong() - createdAt))
        : headers;
  }

  @Nullable
  CallerThread callerThread() {
    return callerThread;
  }

  void markSent(NodeId sender, NodeId host, CallId id) {
    transmission = new Transmission(sender, host, id);
  }

  /** Marks the call as unsent, so that it is sent again. */
  void markUnsent() {
    transmission = null;
  }

  /** The current transmission; null while the call waits to be sent. */
  @Nullable
  Transmission transmission() {
    return transmission;
  }

  /** Notes what a host has reported with a refusal; true if a start on demand has failed since its last one. */
  boolean failsAfterRefusal(NodeId host, Optional<StartFailure> failure) {
    boolean isNew = host.equals(refusedBy) && !failure.equals(startFailure);
    refusedBy = host;
    startFailure = failure;
    return isNew && failure.filter(StartFailure::onDemand).isPresent();
  }

  Optional<StartFailure> startFailure() {
    return startFailure;
  }

  /** The time before which {@link #isExpired} need not be asked. */
  long earliestExpiry() {
    return createdAt + (delivery == null ? Math.min(timeoutNanos, maxUnsentNanos) : 0);
  }

  /** A caller that is running the method cannot leave, so it may as well get the result. */
  boolean isExpired(long now, boolean streamBroken) {
    if (delivery != null) {
      return delivery.isExpired(
          now, transmission != null, accepted && startFailure.isEmpty(), streamBroken);
    }
    return (now - deadline() >= 0 || (transmission == null && now - createdAt >= maxUnsentNanos))
        && (callerThread == null || !callerThread.isRunning());
  }

  /** Completed once, on any thread. */
  @Override
  public CompletableFuture<Outcome> outcome() {
    return outcome;
  }

  /** Whether the child recognizes a duplicate. A unit of work is repeated as a whole. */
  boolean isRepeatable() {
    return headers.identity() != null && headers.joined() == null;
  }

  /** Notes that an attempt may have run, if the call is repeatable. */
  boolean prepareRepeat() {
    repeated = isRepeatable();
    return repeated;
  }

  boolean isRepeated() {
    return repeated;
  }

  /** The refusal of a later attempt must not be reported to the caller as if the call did not run. */
  private @Nullable Object afterRepeat(Outcome result) throws Throwable {
    try {
      return result.get();
    } catch (NotExecutedException refused) {
      throw refused instanceof IdempotencyConflictException
          ? refused
          : LedgerLog.LOG.retryFailed(child, refused);
    }
  }

  void complete(Outcome reply) {
    Outcome result = changesOthers ? CallOutcomes.changingOthers(reply) : reply;
    outcome.complete(repeated ? () -> afterRepeat(result) : result);
    if (callerThread != null) {
      callerThread.markAnswered();
    }
  }

  /**
   * The time limit of a one-way call without an explicit deadline. Only the time in which no child takes the call
   * counts, and none once a healthy child has accepted it. Guarded by the lock of its outbox.
   */
  private static final class DeliveryLimit {

    /**
     * A call that is never answered would otherwise keep its broken stream, and so all later calls, waiting for ever.
     */
    private static final long MAX_BROKEN_STREAM_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final long timeoutNanos;
    private long lastCheck;
    private long undelivered;
    private long stopping;

    DeliveryLimit(long createdAt, long timeoutNanos) {
      this.lastCheck = createdAt;
      this.timeoutNanos = timeoutNanos;
    }

    /**
     * Counts the time since the last check, and returns whether the call must end.
     *
     * @param sent whether a host has the call
     * @param accepted whether a child has had it in its mailbox, and has not failed to start since
     * @param streamBroken whether the host has refused a call, and has yet to answer others
     */
    boolean isExpired(long now, boolean sent, boolean accepted, boolean streamBroken) {
      long elapsed = now - lastCheck;
      lastCheck = now;
      stopping = sent && streamBroken ? stopping + elapsed : 0;
      if (!sent && !accepted && !streamBroken) {
        undelivered += elapsed;
      }
      return undelivered >= timeoutNanos
          || stopping >= Math.max(timeoutNanos, MAX_BROKEN_STREAM_NANOS);
    }
  }
}
