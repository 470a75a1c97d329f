package io.supervised.engine.call;

import io.supervised.ByReference;
import io.supervised.Deadline;
import io.supervised.OneWay;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.engine.base.stub.AsyncTypes;
import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.base.stub.MethodTable;
import io.supervised.engine.call.log.CallLog;
import io.supervised.engine.codec.Codec;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * The call settings of a method, derived from its annotations.
 *
 * @param type the key of the type through which the child is called
 * @param key the key by which the host finds the method
 * @param name that of the method, for messages
 * @param deadline the declared deadline, or null
 * @param oneWay whether a proxy does not wait for it
 * @param returnsStage whether it returns a stage or a {@code Uni}, so that the caller does not block
 * @param receives whether it takes messages
 * @param byReference whether local calls pass values without copying them
 * @param readOnly whether it has {@link ReadOnly}
 * @param keyParameter the index of its idempotency key, or {@link KeyParameters#NONE}
 */
public record CallPlan(
    long type,
    long key,
    String name,
    @Nullable Duration deadline,
    boolean oneWay,
    boolean returnsStage,
    boolean receives,
    boolean byReference,
    boolean readOnly,
    int keyParameter) {

  /** The plan of a reliable message, whose receiver chooses the method. */
  static CallPlan ofMessage(long type) {
    return new CallPlan(
        type,
        BeanMethods.MESSAGE,
        "@Receive",
        null,
        false,
        true,
        true,
        false,
        false,
        KeyParameters.NONE);
  }

  /** The plan of a {@link io.supervised.engine.child.mailbox.Callee#request}, whose only argument is its text. */
  public static CallPlan ofPartRequest(String name) {
    return new CallPlan(
        0,
        BeanMethods.PART_REQUEST,
        name,
        null,
        false,
        true,
        false,
        true,
        false,
        KeyParameters.NONE);
  }

  /**
   * The plan of a read for a watch or a joined call, whose result is used after the child's turn and so needs a copy.
   */
  CallPlan copying() {
    return new CallPlan(
        type, key, name, deadline, oneWay, returnsStage, receives, false, readOnly, keyParameter);
  }

  /**
   * The plan of a method.
   *
   * @param type the type through which the child is called
   * @param bean the class of the child, or the type if that is all that is known
   * @throws IllegalArgumentException if the declared deadline is not a positive duration
   */
  static CallPlan of(Class<?> type, Class<?> bean, Method method) {
    Declarations declared = Declarations.of(bean, method);
    Class<?> result = method.getReturnType();
    return new CallPlan(
        MethodTable.key(type),
        MethodTable.key(method),
        method.getName(),
        declared
            .onMethodOrType(Deadline.class)
            .map(given -> parsed(given, type, method))
            .orElse(null),
        declared.onMethod(OneWay.class).isPresent() && result == void.class,
        AsyncTypes.isUni(result)
            || (CompletionStage.class.isAssignableFrom(result)
                && result.isAssignableFrom(CompletableFuture.class)),
        declared.onMethod(Receive.class).isPresent(),
        declared.onMethodOrType(ByReference.class).isPresent(),
        declared.onMethod(ReadOnly.class).isPresent(),
        KeyParameters.indexIn(declared));
  }

  /**
   * Returns the only bean of a type, or else the type itself: a caller does not know which of several beans its child
   * has.
   */
  static Class<?> beanOf(List<Class<?>> beans, Class<?> type) {
    List<Class<?>> candidates = beans.contains(type)
        ? List.of(type)
        : beans.stream().filter(type::isAssignableFrom).toList();
    return candidates.size() == 1 ? candidates.get(0) : type;
  }

  /** The arguments as a child on this node receives them: copies, unless the method takes them by reference. */
  @Nullable
  Object[] localArguments(Codec codec, @Nullable Object[] values) {
    if (!byReference) {
      return codec.isolateAll(values, PendingCall.ARGUMENT);
    }
    @Nullable Object[] shared = new Object[values.length];
    for (int at = 0; at < values.length; at++) {
      shared[at] = codec.share(values[at]);
    }
    return shared;
  }

  private static Duration parsed(Deadline given, Class<?> type, Method method) {
    return CallRules.duration(given)
        .orElseThrow(() -> CallLog.LOG.invalidDeadline(
            type.getTypeName() + "." + method.getName(), given.value()));
  }
}
