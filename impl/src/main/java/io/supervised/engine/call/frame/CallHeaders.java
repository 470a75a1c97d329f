package io.supervised.engine.call.frame;

import io.supervised.engine.child.ledger.CallIdentity;
import io.supervised.engine.child.ledger.JoinedCall;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a call carries besides its arguments. A request encodes the headers as a list of names and values.
 *
 * @param identity present if the child recognizes a repetition of the call
 * @param joined present if the call is part of a unit of work
 * @param propagated the names and values that the {@code ContextPropagation} has captured
 * @param mayCreate whether the call may create its child on demand
 * @param firstSent when a call was made that is sent again, in epoch milliseconds; otherwise 0
 */
public record CallHeaders(
    @Nullable CallIdentity identity,
    @Nullable JoinedCall joined,
    List<String> propagated,
    boolean mayCreate,
    long firstSent) {

  public static final CallHeaders NONE = new CallHeaders(null, null, List.of(), true);

  private static final String KEY = "\0key";
  private static final String REPEATED = "\0repeated";
  private static final String MESSAGE = "\0message";
  private static final String WATCH = "\0watch";
  private static final String UNIT = "\0unit";
  private static final String EXISTING = "\0existing";
  private static final String CONTRACT = "\0contract";
  private static final String FIRST_SENT = "\0first";

  public CallHeaders(
      @Nullable CallIdentity identity,
      @Nullable JoinedCall joined,
      List<String> propagated,
      boolean mayCreate) {
    this(identity, joined, propagated, mayCreate, 0);
  }

  public CallHeaders firstSentAt(long millis) {
    return new CallHeaders(identity, joined, propagated, mayCreate, millis);
  }

  public CallHeaders withIdentity(@Nullable CallIdentity other) {
    return new CallHeaders(other, joined, propagated, mayCreate);
  }

  /** Allocates nothing for a plain call. */
  public CallHeaders withContext(@Nullable CallIdentity key, List<String> captured) {
    return Objects.equals(key, identity) && captured.isEmpty() && propagated.isEmpty()
        ? this
        : new CallHeaders(key, joined, captured, mayCreate);
  }

  public CallHeaders joining(JoinedCall unit) {
    return new CallHeaders(identity, unit, propagated, mayCreate);
  }

  public CallHeaders existingOnly() {
    return new CallHeaders(identity, joined, propagated, false);
  }

  public List<String> encode() {
    if (identity == null && joined == null && mayCreate && firstSent == 0) {
      return propagated;
    }
    List<String> pairs = new ArrayList<>();
    if (identity instanceof CallIdentity.Keyed key) {
      Collections.addAll(pairs, KEY, key.digest().toString());
      if (key.repeatedWithin() > 0) {
        Collections.addAll(pairs, REPEATED, Long.toString(key.repeatedWithin()));
      }
    } else if (identity instanceof CallIdentity.Sequenced message) {
      Collections.addAll(pairs, MESSAGE, message.text());
    } else if (identity instanceof CallIdentity.Watched read) {
      Collections.addAll(pairs, WATCH, read.version());
    }
    if (joined != null) {
      Collections.addAll(pairs, UNIT, joined.text());
    }
    pairs.addAll(propagated);
    if (firstSent != 0) {
      Collections.addAll(pairs, FIRST_SENT, Long.toString(firstSent));
    }
    if (!mayCreate) {
      Collections.addAll(pairs, EXISTING, "");
    }
    return pairs;
  }

  /** Encodes the headers for a node of another release, with the caller's contract of the method. */
  public List<String> encode(String contract) {
    return Stream.concat(Stream.of(CONTRACT, contract), encode().stream()).toList();
  }

  public static @Nullable String contractIn(List<String> pairs) {
    return pairs.size() > 1 && pairs.get(0).equals(CONTRACT) ? pairs.get(1) : null;
  }

  public static CallHeaders decode(List<String> pairs) {
    if (pairs.isEmpty()) {
      return NONE;
    }
    CallIdentity identity = null;
    JoinedCall joined = null;
    List<String> propagated = new ArrayList<>();
    boolean mayCreate = true;
    long firstSent = 0;
    for (int at = 0; at + 1 < pairs.size(); at += 2) {
      String value = pairs.get(at + 1);
      switch (pairs.get(at)) {
        case KEY -> identity = new CallIdentity.Keyed(UUID.fromString(value), 0);
        case REPEATED ->
          identity = identity instanceof CallIdentity.Keyed key
              ? new CallIdentity.Keyed(key.digest(), Long.parseLong(value))
              : identity;
        case MESSAGE -> identity = CallIdentity.Sequenced.parse(value);
        case WATCH -> identity = new CallIdentity.Watched(value);
        case UNIT -> joined = JoinedCall.parse(value);
        case CONTRACT -> {}
        case EXISTING -> mayCreate = false;
        case FIRST_SENT -> firstSent = Long.parseLong(value);
        default -> Collections.addAll(propagated, pairs.get(at), value);
      }
    }
    return new CallHeaders(identity, joined, propagated, mayCreate, firstSent);
  }
}
