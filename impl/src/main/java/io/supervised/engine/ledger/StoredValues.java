package io.supervised.engine.ledger;

import static java.util.Objects.requireNonNull;

import io.supervised.Receive;
import io.supervised.SerializationException;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.StateSerialization;
import io.supervised.engine.state.mapping.BeanSchema;
import io.supervised.engine.state.mapping.DeclaredType;
import io.supervised.engine.state.mapping.MismatchException;
import io.supervised.engine.state.mapping.TreeBinder;
import io.supervised.engine.state.mapping.TreeBuilder;
import io.supervised.engine.state.tree.LimitExceededException;
import io.supervised.engine.state.tree.NodeKind;
import io.supervised.engine.state.tree.Shape;
import io.supervised.engine.state.tree.StateDocument;
import io.supervised.engine.state.tree.TreeNode;
import io.supervised.engine.stub.Declarations;
import io.supervised.engine.stub.MethodTable;
import java.io.IOException;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * Encodes the messages and results of one bean in the state format, so that their classes can change between releases as those of a
 * state can. Methods throw {@link SerializationException}. Thread-safe.
 */
public final class StoredValues {
  private static final Shape ROOT = Shape.of(NodeKind.OBJECT, "", "value");

  private final DeclaredType bean;
  private final BeanSchema schema;
  private final StateSerialization serialization;

  /** Arguments are hashed, not stored, so the size limit of a state does not apply. */
  private final StateSerialization unlimited;

  private final Receivers receivers;

  public StoredValues(Class<?> bean, Codec codec) {
    this.bean = DeclaredType.of(bean);
    this.schema = new BeanSchema(bean, ROOT, List.of(DeclaredType.ANY));
    this.serialization = new StateSerialization(codec);
    this.unlimited = new StateSerialization(codec.withMaxBytes(1 << 30));
    this.receivers = Receivers.of(
        bean,
        MethodTable.of(bean).all().values(),
        method -> Declarations.of(bean, method).onMethod(Receive.class).isPresent());
  }

  public Receivers receivers() {
    return receivers;
  }

  public int maxBytes() {
    return serialization.maxBytes();
  }

  public byte[] write(Object value) {
    try {
      return new StateDocument(tree(value, serialization), Map.of()).write(maxBytes());
    } catch (LimitExceededException exceeded) {
      throw serialization.tooLarge(value.getClass(), "value");
    }
  }

  private TreeNode tree(Object value, StateSerialization with) {
    Object[] values = {value};
    TreeNode tree = new TreeBuilder(schema, with).build(ROOT, values);
    return tree != null
        ? tree
        : TreeBuilder.ofFrame(
            ROOT, values, TreeBuilder.frame(with.codec().encode(values, "value")), 0, 1);
  }

  /** Equal for calls of methods with the same name and equal arguments. */
  public long fingerprint(Method method, @Nullable Object[] arguments) {
    return CallFingerprint.of(method.getName(), tree(Arrays.asList(arguments), unlimited));
  }

  public Object readResult(Method method, byte[] stored) {
    DeclaredType type = bean.typeIn(method, method.getGenericReturnType());
    return read(
        stored,
        CompletionStage.class.isAssignableFrom(type.raw()) ? type.argument(0) : type,
        "result");
  }

  /** Finds the class by its name or former names. Its structure does not count, or a removed message could reach another handler. */
  public Object readMessage(byte[] stored) {
    Object message = read(stored, DeclaredType.ANY, "message");
    Method handler = receivers.find(message);
    DeclaredType declared = bean.typeIn(handler, handler.getGenericParameterTypes()[0]);
    return declared.arguments().isEmpty() ? message : read(stored, declared, "message");
  }

  private Object read(byte[] stored, DeclaredType type, String what) {
    try {
      return requireNonNull(new TreeBinder(schema, serialization, false)
          .bind(StateDocument.read(stored).root(), ROOT, List.of(type))
          .get(0));
    } catch (IOException | MismatchException unreadable) {
      throw new SerializationException(
          LedgerLog.LOG.unreadableValue(what, String.valueOf(unreadable.getMessage())),
          type.toString(),
          what);
    }
  }
}
