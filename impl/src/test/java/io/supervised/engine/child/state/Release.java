package io.supervised.engine.child.state;

import io.supervised.Durability;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.NoReferences;
import io.supervised.engine.codec.allow.AllowList;
import io.supervised.engine.codec.mapping.AdapterRules;
import io.supervised.engine.codec.mapping.CallValues;
import io.supervised.engine.codec.snapshot.Snapshot;
import io.supervised.spi.ValueAdapter;
import java.io.StringReader;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** An instance of a bean without a node. Only the classes that the bean names are allowed, as if no other release were deployed. */
public final class Release<T> implements StateOwner {
  static final FormatGate CURRENT = () -> FormatGate.CURRENT;
  public static final int MAX_BYTES = 200_000;

  public final T bean;
  final StateRules rules;
  public final Codec codec;
  private final InstanceState state;

  public Release(T bean) {
    this(bean, 0, CURRENT);
  }

  public Release(T bean, int version, FormatGate formats, ValueAdapter<?, ?>... adapters) {
    Class<?> type = bean.getClass();
    this.bean = bean;
    this.rules = StateRules.of(type, Durability.EACH_CALL, Duration.ZERO, version, List.of())
        .orElseThrow();
    this.codec = new Codec(
            AllowList.of(List.of(type), List.of()),
            Stream.of(adapters).map(AdapterRules::define).toList(),
            type.getClassLoader(),
            MAX_BYTES,
            NoReferences.INSTANCE)
        .with(formats, CallValues::new);
    this.state = new InstanceState(rules);
  }

  /** As a node does for a new instance. */
  Release<T> begin() {
    state.begin(this);
    return this;
  }

  public static Snapshot save(Object bean) throws Exception {
    return new Release<>(bean).take();
  }

  public static <T> T load(Snapshot saved, T bean) throws Exception {
    return new Release<>(bean).restore(saved).bean;
  }

  public Snapshot take() throws Exception {
    return state.take(this, codec);
  }

  public Release<T> restore(Snapshot saved) throws Exception {
    state.restore("order-7", this, saved, codec);
    return this;
  }

  public String show(Snapshot saved) {
    return StateJson.show(saved, rules, codec);
  }

  public Snapshot parse(String json, Snapshot current) {
    return StateJson.parse(new StringReader(json), current, rules, codec);
  }

  @Override
  public @Nullable Object invoke(Method method, @Nullable Object[] arguments)
      throws IllegalAccessException, InvocationTargetException {
    return method.invoke(bean, arguments);
  }

  @Override
  public Object target() {
    return bean;
  }
}
