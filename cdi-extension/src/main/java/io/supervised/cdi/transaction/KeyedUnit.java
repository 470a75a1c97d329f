package io.supervised.cdi.transaction;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.base.stub.MethodTable;
import io.supervised.engine.call.KeyParameters;
import io.supervised.engine.call.log.CallLog;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.ledger.CallIdentity;
import io.supervised.engine.child.ledger.Receipt;
import io.supervised.engine.child.ledger.StoredOutcomes;
import io.supervised.engine.child.ledger.StoredValues;
import io.supervised.engine.child.ledger.UnitId;
import io.supervised.engine.child.unit.UnitConflictException;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.feature.unit.UnitScope;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;

/**
 * A {@code @UnitOfWork} method of an ordinary bean that has an idempotency key. Its unit first locks the
 * {@link UnitReceipt} of the key, so a repetition meets the first call whichever entities the method would choose.
 * Thread-safe.
 */
public final class KeyedUnit {

  private final ClusterSupervisor supervisor;
  private final Class<?> bean;
  private final Method method;
  private final int keyParameter;
  private final StoredOutcomes outcomes;

  KeyedUnit(ClusterSupervisor supervisor, Class<?> bean, Method method) {
    this.supervisor = supervisor;
    this.bean = bean;
    this.method = method;
    this.keyParameter = KeyParameters.indexIn(Declarations.of(bean, method));
    Set<Type> types = new HashSet<>(List.of(method.getGenericParameterTypes()));
    types.addAll(Declarations.parameterTypes(bean, method));
    types.add(method.getGenericReturnType());
    Codec codec = supervisor.storageCodec(types);
    this.outcomes = new StoredOutcomes(new StoredValues(bean, codec), codec);
  }

  static boolean hasKey(Class<?> bean, Method method) {
    return KeyParameters.indexIn(Declarations.of(bean, method)) != KeyParameters.NONE;
  }

  /** Returns the result of the unit that has committed the key, or else runs the body. Called in the unit. */
  public @Nullable Object run(@Nullable Object[] arguments, Callable<@Nullable Object> body)
      throws Exception {
    Object given = arguments[keyParameter];
    if (given == null) {
      throw CallLog.LOG.nullKey(method.getName());
    }
    CallIdentity.Keyed key = CallIdentity.Keyed.of(given.toString());
    String id = Long.toHexString(MethodTable.key(bean)) + "-" + key.digest();
    UnitReceipt receipt = supervisor.entities(UnitReceipt.class).get(id);
    UnitScope unit = requireNonNull(UnitScope.current());
    UnitReceipt.Outcome earlier = receipt.outcome();
    if (earlier != null) {
      Object result = replay(
          new Receipt(key.digest(), 0, earlier.fingerprint(), ByteBuffer.wrap(earlier.result())),
          arguments);
      unit.keyed(EntityType.UNIT_KEYS + "/" + id, key, true);
      return result;
    }
    long fingerprint = outcomes.fingerprint(method, arguments); // the body may change them
    UnitId attempt = unit.id();
    Object result = body.call();
    // The rollback of a failed run has released the receipt too.
    if (!unit.id().equals(attempt) && receipt.outcome() != null) {
      throw unit.failed(
          UnitConflictException.interrupted("another call has committed its idempotency key"));
    }
    receipt.store(
        new UnitReceipt.Outcome(fingerprint, outcomes.write(result, null).array()));
    unit.keyed(EntityType.UNIT_KEYS + "/" + id, key, false);
    return result;
  }

  private @Nullable Object replay(Receipt earlier, @Nullable Object[] arguments)
      throws InvocationTargetException {
    if (!outcomes.repeats(earlier, method, arguments)) {
      throw TransactionLog.LOG.keyConflict(bean.getName(), method.getName());
    }
    return outcomes.replay(bean.getName(), supervisor.localNode().name(), method, earlier);
  }
}
