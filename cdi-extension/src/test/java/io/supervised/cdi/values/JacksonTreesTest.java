package io.supervised.cdi.values;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.child.state.InstanceState;
import io.supervised.engine.child.state.StateJson;
import io.supervised.engine.child.state.StateOwner;
import io.supervised.engine.child.state.StateRules;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.NoReferences;
import io.supervised.engine.codec.allow.AllowList;
import io.supervised.engine.codec.mapping.CallValues;
import io.supervised.engine.codec.snapshot.Snapshot;
import java.io.IOException;
import java.io.InputStream;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.io.StringReader;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.JsonNodeFactory;
import tools.jackson.databind.node.ObjectNode;

/** The trees of Jackson 3 and of a relocated Jackson. {@link ValueAdapterTest} has those of Jackson 2. */
@SuppressWarnings("serial")
class JacksonTreesTest {
  private static final ClassLoader LOADER = JacksonTreesTest.class.getClassLoader();
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
  private static final String PACKAGE = "tools.jackson.databind.node.*";

  /** Names a class of node, which allows the serial proxy without a setting. */
  static class Wallet implements StateOwner {
    @Keep
    ObjectNode details;

    @Override
    public Object invoke(Method method, Object[] arguments) {
      throw new UnsupportedOperationException();
    }

    @Override
    public Object target() {
      return this;
    }
  }

  static class Envelope implements Serializable {
    JsonNode field;
    transient JsonNode extra;

    private void writeObject(ObjectOutputStream out) throws IOException {
      out.defaultWriteObject();
      out.writeObject(extra);
    }
  }

  private final StateRules rules = StateRules.of(
          Wallet.class, Durability.EACH_CALL, Duration.ZERO, 0, List.of())
      .orElseThrow();

  private static Codec codec(AllowList allowed, ClassLoader loader) {
    return new Codec(allowed, List.of(), loader, 1 << 20, NoReferences.INSTANCE)
        .with(() -> FormatGate.CURRENT, CallValues::new);
  }

  private static Codec ofWallet() {
    return codec(AllowList.of(List.of(Wallet.class), List.of()), LOADER);
  }

  private static Codec allowing(String... patterns) {
    return codec(AllowList.of(List.of(), List.of(patterns)), LOADER);
  }

  private static ObjectNode everyKindOfNode() {
    ObjectNode tree = NODES
        .objectNode()
        .put("scale", new BigDecimal("19.90"))
        .put("digits", new BigDecimal("1.234567890123456789"));
    tree.putArray("others")
        .add((short) 1)
        .add(1)
        .add(1L)
        .add(BigInteger.ONE)
        .add(0.1f)
        .add(Double.NaN)
        .add("")
        .add(true)
        .add(new byte[] {1})
        .add(NODES.missingNode())
        .addNull()
        .addPOJO("pojo")
        .addObject();
    return tree;
  }

  private static void assertExact(Object copy) {
    assertThat(copy).isEqualTo(everyKindOfNode());
    assertThat(((JsonNode) copy).get("scale").decimalValue()).isEqualTo(new BigDecimal("19.90"));
  }

  private Snapshot save(ObjectNode tree) throws Exception {
    Wallet wallet = new Wallet();
    wallet.details = tree;
    return new InstanceState(rules).take(wallet, ofWallet());
  }

  private ObjectNode restore(Snapshot saved) throws Exception {
    Wallet wallet = new Wallet();
    new InstanceState(rules).restore("wallet", wallet, saved, ofWallet());
    return wallet.details;
  }

  private Snapshot sample(String name) throws IOException {
    try (InputStream in = getClass().getResourceAsStream("/state/" + name)) {
      return new Snapshot(0, in.readAllBytes());
    }
  }

  @Test
  void a_tree_is_exact_in_a_state_in_its_json_and_in_a_call() throws Exception {
    Snapshot saved = save(everyKindOfNode());
    Codec codec = ofWallet();
    assertExact(restore(saved));
    assertExact(restore(StateJson.parse(
        new StringReader(StateJson.show(saved, rules, codec)), saved, rules, codec)));
    assertExact(allowing().isolate(everyKindOfNode(), "argument"));
    assertExact(allowing(PACKAGE).isolate(everyKindOfNode(), "argument"));
  }

  @Test
  void java_serialization_keeps_a_tree_exact_or_refuses_it() {
    Codec codec = allowing(PACKAGE, Envelope.class.getName());
    Envelope envelope = new Envelope();
    envelope.field = everyKindOfNode();
    assertExact(((Envelope) codec.isolate(envelope, "argument")).field);
    envelope.extra = everyKindOfNode();
    assertThatThrownBy(() -> codec.isolate(envelope, "argument")).hasMessageContaining("SUPV07306");
  }

  @Test
  void the_samples_of_both_levels_open() throws Exception {
    assertThat(restore(sample("jackson-3-level-4.state")))
        .isEqualTo(NODES.objectNode().put("count", 1));
    assertExact(restore(sample("jackson-3-level-5.state")));
  }

  @Test
  void a_relocated_jackson_keeps_its_numbers() throws Exception {
    ClassLoader loader = new RelocatedJackson();
    Object number = loader
        .loadClass("org.relocated.jackson.databind.node.DecimalNode")
        .getMethod("valueOf", BigDecimal.class)
        .invoke(null, new BigDecimal("19.90"));
    Codec codec = codec(AllowList.of(List.of(), List.of("org.relocated.**")), loader);
    assertThat(codec.isolate(number, "argument"))
        .hasSameClassAs(number)
        .isNotSameAs(number)
        .hasToString("19.90");
  }

  /** Renames the classes of Jackson 2. Both prefixes have the same length, so the class files stay valid. */
  private static final class RelocatedJackson extends ClassLoader {
    RelocatedJackson() {
      super(LOADER);
    }

    @Override
    protected Class<?> findClass(String name) throws ClassNotFoundException {
      String file = name.replace("org.relocated", "com.fasterxml").replace('.', '/') + ".class";
      try (InputStream in = LOADER.getResourceAsStream(file)) {
        if (in == null) {
          throw new ClassNotFoundException(name);
        }
        byte[] bytes = new String(in.readAllBytes(), ISO_8859_1)
            .replace("com/fasterxml", "org/relocated")
            .getBytes(ISO_8859_1);
        return defineClass(name, bytes, 0, bytes.length);
      } catch (IOException unreadable) {
        throw new ClassNotFoundException(name, unreadable);
      }
    }
  }
}
