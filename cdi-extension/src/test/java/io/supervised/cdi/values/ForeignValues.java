package io.supervised.cdi.values;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.DecimalNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.common.collect.ImmutableBiMap;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.ImmutableListMultimap;
import com.google.common.collect.ImmutableMap;
import com.google.common.collect.ImmutableMultiset;
import com.google.common.collect.ImmutableSet;
import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.ImmutableSortedMap;
import com.google.common.collect.ImmutableSortedMultiset;
import com.google.common.collect.ImmutableSortedSet;
import com.google.common.collect.ImmutableTable;
import com.google.protobuf.ByteString;
import com.google.protobuf.BytesValue;
import com.google.protobuf.Struct;
import com.google.protobuf.Value;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import jakarta.json.spi.JsonProvider;
import java.io.IOException;
import java.io.ObjectOutputStream;
import java.io.Serializable;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.AbstractMap.SimpleEntry;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Generates nested values that need adapters. Each has {@code equals}, and a text that shows its order and all digits. */
@SuppressWarnings("serial")
final class ForeignValues {
  private static final JsonProvider JSON = JsonProvider.provider();
  private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

  /** The id of the message with which the last value must be refused; null if it must be accepted. */
  String refusal;

  private final Random random;

  /** A class that is not serializable. */
  static class Plain {
    Object content;

    Plain(Object content) {
      this.content = content;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Plain plain && content.equals(plain.content);
    }

    @Override
    public int hashCode() {
      return content.hashCode();
    }

    @Override
    public String toString() {
      return "plain " + content;
    }
  }

  /** Needs Java serialization. */
  static final class Opaque implements Serializable {
    private final Object content;

    Opaque(Object content) {
      this.content = content;
    }

    private void writeObject(ObjectOutputStream out) throws IOException {
      out.defaultWriteObject();
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Opaque opaque && content.equals(opaque.content);
    }

    @Override
    public int hashCode() {
      return content.hashCode();
    }

    @Override
    public String toString() {
      return "opaque " + content;
    }
  }

  record Taxed(Object item, long total) {
    Taxed {
      total += 20;
    }
  }

  ForeignValues(long seed) {
    random = new Random(seed * 0x9E3779B97F4A7C15L);
  }

  Object next() {
    Object value = any(3);
    refusal = random.nextInt(10) == 0 ? "SUPV04006" : null;
    return refusal == null ? value : List.of(new Taxed(value, 100));
  }

  private Object any(int depth) {
    if (depth == 0) {
      return leaf();
    }
    Object one = any(depth - 1);
    return switch (random.nextInt(14)) {
      case 0 -> new Plain(one);
      case 1, 2 -> new Opaque(one);
      case 3 -> new SimpleEntry<>(leaf(), one);
      case 4 -> ImmutableList.of(one, any(depth - 1));
      case 5 -> ImmutableSet.of("z", one, "a");
      case 6 -> ImmutableMap.of("z", one, leaf(), 1);
      case 7 -> ImmutableBiMap.of(1, one);
      case 8 -> ImmutableSortedMap.reverseOrder().put(1, one).put(2, leaf()).build();
      case 9 -> ImmutableListMultimap.of("z", one, "a", 1, "z", one);
      case 10 -> ImmutableSetMultimap.of("z", one);
      case 11 -> ImmutableMultiset.of(one, "a", one);
      case 12 -> ImmutableTable.of("row", 1, one);
      default -> new ArrayList<>(List.of(Optional.of(one), leaf()));
    };
  }

  private Object leaf() {
    return switch (random.nextInt(11)) {
      case 0, 1 -> json(2);
      case 2, 3 -> node(2);
      case 4 ->
        Struct.newBuilder()
            .putFields(
                "n", Value.newBuilder().setNumberValue(random.nextDouble()).build())
            .build();
      case 5 -> BytesValue.of(ByteString.copyFromUtf8("b" + random.nextInt()));
      case 6 -> ByteBuffer.allocate(8).putInt(random.nextInt()).position(random.nextInt(4));
      case 7 -> StandardCharsets.UTF_16BE;
      case 8 -> ImmutableSortedSet.of(random.nextInt(), 0);
      case 9 -> ImmutableSortedMultiset.of(2, 1, 2);
      default -> Path.of("dir", "f" + random.nextInt(100));
    };
  }

  private BigDecimal decimal() {
    return BigDecimal.valueOf(random.nextLong() / 100 * 10, random.nextInt(12) - 2);
  }

  private JsonValue json(int depth) {
    JsonObjectBuilder object = JSON.createObjectBuilder();
    JsonArrayBuilder array = JSON.createArrayBuilder();
    for (int count = depth == 0 ? 0 : random.nextInt(4); count > 0; count--) {
      object.add("@" + count, json(depth - 1)).add("k" + count, count);
      array.add(json(depth - 1));
    }
    return pick(
        object.build(),
        array.build(),
        JSON.createValue(decimal()),
        JSON.createValue(random.nextLong()),
        JSON.createValue("text"),
        JsonValue.NULL,
        JsonValue.TRUE);
  }

  private JsonNode node(int depth) {
    ObjectNode object = NODES.objectNode();
    ArrayNode array = NODES.arrayNode();
    for (int count = depth == 0 ? 0 : random.nextInt(4); count > 0; count--) {
      object.set("k" + count, node(depth - 1));
      array.add(node(depth - 1));
    }
    return random.nextInt(3) > 0 && depth > 0
        ? pick(object, array)
        : pick(
            DecimalNode.valueOf(decimal()),
            NODES.numberNode(1L),
            NODES.numberNode(1),
            NODES.numberNode((short) 1),
            NODES.numberNode(0.1f),
            NODES.numberNode(0.1),
            NODES.numberNode(BigInteger.TEN),
            NODES.binaryNode(new byte[] {1}),
            NODES.textNode(""),
            NODES.nullNode(),
            NODES.missingNode(),
            NODES.booleanNode(false),
            NODES.pojoNode("pojo"));
  }

  @SafeVarargs
  private <T> T pick(T... options) {
    return options[random.nextInt(options.length)];
  }
}
