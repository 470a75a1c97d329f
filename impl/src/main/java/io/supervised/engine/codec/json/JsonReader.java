package io.supervised.engine.codec.json;

import static io.supervised.engine.codec.json.JsonWriter.CLASS;
import static io.supervised.engine.codec.json.JsonWriter.CONSTANT;
import static io.supervised.engine.codec.json.JsonWriter.CONTENT;
import static io.supervised.engine.codec.json.JsonWriter.ENTRIES;
import static io.supervised.engine.codec.json.JsonWriter.EXPORT;
import static io.supervised.engine.codec.json.JsonWriter.ID;
import static io.supervised.engine.codec.json.JsonWriter.ITEMS;
import static io.supervised.engine.codec.json.JsonWriter.KEYS;
import static io.supervised.engine.codec.json.JsonWriter.OBJECTS;
import static io.supervised.engine.codec.json.JsonWriter.ORDER;
import static io.supervised.engine.codec.json.JsonWriter.REFERENCE;
import static io.supervised.engine.codec.json.JsonWriter.TEXT;
import static io.supervised.engine.codec.json.JsonWriter.TYPES;
import static io.supervised.engine.codec.json.JsonWriter.UTF16;
import static io.supervised.engine.codec.json.JsonWriter.VALUE;
import static io.supervised.engine.codec.json.PlainTree.TYPE;
import static java.util.Objects.requireNonNull;

import io.supervised.engine.codec.StateSerialization;
import io.supervised.engine.codec.mapping.ContainerType;
import io.supervised.engine.codec.mapping.Conversions;
import io.supervised.engine.codec.mapping.MismatchException;
import io.supervised.engine.codec.mapping.StoredScalars;
import io.supervised.engine.codec.mapping.TreeBuilder;
import io.supervised.engine.codec.mapping.ValueType;
import io.supervised.engine.codec.mapping.WrapperType;
import io.supervised.engine.codec.tree.LimitExceededException;
import io.supervised.engine.codec.tree.Name;
import io.supervised.engine.codec.tree.NodeKind;
import io.supervised.engine.codec.tree.Shape;
import io.supervised.engine.codec.tree.TreeNode;
import java.io.Reader;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Builds the tree for an edited copy of what a {@link JsonWriter} has shown. The members of an object may have any order. Throws
 * {@link MismatchException} and {@link LimitExceededException}.
 */
public final class JsonReader {
  private static final Set<String> NO_FIELDS = Set.of(TYPE, ID, TYPES, ORDER, OBJECTS, EXPORT);
  private static final Shape UNDEFINED = Shape.of(NodeKind.OBJECT, REFERENCE);

  /** Bounds the recursion, above the nesting of any export. */
  private static final int MAX_DEPTH = 300;

  private final JsonWriter shown;
  private final StateSerialization serialization;
  private final Map<String, Shape> storedShapes = new HashMap<>();
  private final Set<String> secrets = new HashSet<>();
  private final Map<List<String>, Shape> shapes = new HashMap<>();
  private final Map<String, TreeNode> byId = new HashMap<>();
  private final Map<String, Map<?, ?>> definitions = new HashMap<>();
  private final Map<String, TreeNode> frames = new HashMap<>();
  private @Nullable ReplacedTypes completion;
  private boolean rearranged;
  private String field = "";
  private long size;
  private int depth;

  private JsonReader(JsonWriter shown, StateSerialization serialization) {
    this.shown = shown;
    this.serialization = serialization;
    for (TreeNode node : shown.root().reachable(true)) {
      if (node.kind() == NodeKind.OBJECT) {
        storedShapes.putIfAbsent(node.type(), node.shape());
      } else if (node.kind() == NodeKind.ENUM) {
        storedShapes.putIfAbsent(constantName(node), node.shape());
      }
      node.shape().fields().stream()
          .filter(Name::secret)
          .forEach(name -> secrets.add(name.current()));
    }
  }

  /** The result uses and changes nodes of the tree that was shown. */
  public static TreeNode read(Reader json, JsonWriter shown, StateSerialization serialization) {
    return new JsonReader(shown, serialization).root(JsonText.read(json, serialization.maxBytes()));
  }

  private TreeNode root(Map<String, @Nullable Object> document) {
    Object mark = document.get(EXPORT);
    rearranged =
        new ArrayList<>(document.keySet()).indexOf(EXPORT) < document.size() - 1; // exported last
    if (mark != null && mark.equals(shown.mark())) {
      // The ids are those of the current state. Its nodes stand in for deleted definitions, and
      // stay shared with hidden values.
      shown.ids().forEach((node, id) -> byId.put(id.toString(), node.share()));
    }
    completion =
        mark == null && shown.mark() != null ? new ReplacedTypes(shown.secretNames()) : null;
    TreeNode root = object(document, shown.root().type());
    for (Object definition : as(List.class, document.getOrDefault(OBJECTS, List.of()), OBJECTS)) {
      var _ = value(definition, null);
    }
    byId.forEach((id, node) -> {
      if (node.shape().equals(UNDEFINED)) {
        throw new MismatchException("an @ref has no @id");
      }
    });
    if (completion != null) {
      completion.adopt(root, shown.root());
    }
    return root;
  }

  /** A hint that does not fit is ignored, because the operator may have replaced the value by one of another kind. */
  private @Nullable Object value(@Nullable Object json, @Nullable Object hint) {
    require(++depth <= MAX_DEPTH, "is nested too deeply");
    Object value = convert(json, hint);
    depth--;
    if (completion != null && hint != null && value != null) {
      completion.keep(value);
    }
    return value;
  }

  private @Nullable Object convert(@Nullable Object json, @Nullable Object hint) {
    Map<?, ?> type = hint instanceof String name
        ? Map.of(CLASS, name)
        : as(Map.class, Objects.requireNonNullElse(hint, Map.of()), TYPES);
    if (json instanceof Map<?, ?> typed && typed.containsKey(VALUE) && !typed.containsKey(ID)) {
      return typed(typed.get(VALUE), typed);
    }
    String name = className(type);
    WrapperType wrapper = name.isEmpty() ? null : WrapperType.find(name);
    if (wrapper != null) {
      count(1);
      Object content = value(json, type.get(CONTENT));
      return wrapper.isView() && (content == null || StoredScalars.scalar(content) != null)
          ? content
          : new TreeNode(wrapper.shape(), content);
    } else if (json == null) {
      return name.equals(JsonWriter.NULL) ? constant(name, null) : null;
    } else if (json instanceof List<?> elements) {
      return container(NodeKind.LIST, elements, type);
    } else if (json instanceof Map<?, ?> members) {
      return members.containsKey(ID) ? define(members) : members(members, type);
    }
    return json instanceof String text && JsonWriter.isPlaceholder(text)
        ? hidden(text, null)
        : scalar(json, name);
  }

  /** A value that carries its own class must fit it. */
  private @Nullable Object typed(@Nullable Object json, Map<?, ?> type) {
    Object value = value(json, type);
    String name = className(type);
    require(
        value == null || name.isEmpty() || name.equals(JsonScalars.className(value)),
        "has a value that does not fit its @class");
    return value;
  }

  private String className(Map<?, ?> type) {
    return type.containsKey(CLASS) ? as(String.class, type.get(CLASS), CLASS) : "";
  }

  private Object scalar(Object json, String className) {
    Object value = className.isEmpty() || className.equals(JsonWriter.NULL)
        ? null
        : JsonScalars.read(json, className);
    if (value instanceof TreeNode constant && constant.kind() == NodeKind.ENUM) {
      return new TreeNode(
          storedShapes.computeIfAbsent(constantName(constant), unknown -> constant.shape()));
    }
    return value == null ? JsonScalars.read(json) : value;
  }

  private static String constantName(TreeNode constant) {
    return constant.type() + "#" + constant.shape().fields().get(0).current();
  }

  private @Nullable Object hidden(String placeholder, @Nullable String member) {
    JsonWriter.Hidden hidden = shown.hidden().get(placeholder);
    if (hidden == null || (hidden.field() != null && !hidden.field().equals(member))) {
      throw error("has a placeholder that the current state does not have for this field");
    }
    return hidden.value() instanceof TreeNode node ? node.share() : hidden.value();
  }

  private TreeNode constant(String name, @Nullable Object value) {
    TreeNode frame = frames.computeIfAbsent(
        name,
        first ->
            TreeBuilder.frame(serialization.codec().encode(new @Nullable Object[] {value}, name)));
    return TreeBuilder.part(value == null ? name : value.getClass().getName(), frame, 0);
  }

  private TreeNode identified(@Nullable Object id) {
    require(id instanceof Number || id instanceof String, "has an invalid @id or @ref");
    return byId.computeIfAbsent(String.valueOf(id), first -> new TreeNode(UNDEFINED).share());
  }

  /** An equal second definition is what remains if an operator copies an element that contains a shared object. */
  private TreeNode define(Map<?, ?> members) {
    TreeNode node = identified(members.get(ID));
    Map<?, ?> earlier = definitions.putIfAbsent(String.valueOf(members.get(ID)), members);
    require(earlier == null || earlier.equals(members), "has an @id that another value has too");
    if (earlier == null) {
      Map<Object, @Nullable Object> content = new LinkedHashMap<>(members);
      content.remove(ID);
      Object value = typed(content.containsKey(VALUE) ? content.get(VALUE) : content, members);
      if (!(value instanceof TreeNode defined) || defined.isShared()) {
        throw error("has an @id on a value that cannot be shared");
      }
      node.set(defined.shape(), defined.values(), 0);
      if (completion != null && members.containsKey(CLASS)) {
        completion.keep(node);
      }
    }
    return node;
  }

  private Object members(Map<?, ?> members, Map<?, ?> type) {
    if (members.containsKey(TYPE)) {
      return object(members, as(String.class, members.get(TYPE), TYPE));
    }
    for (String form : List.of(REFERENCE, ITEMS, ENTRIES, TEXT, UTF16, CONSTANT)) {
      if (members.containsKey(form)) {
        require(
            members.keySet().stream().allMatch(name -> ((String) name).startsWith("@")),
            "has other members beside " + form);
        return special(form, members.get(form), type);
      }
    }
    return map(members, type);
  }

  private Object special(String form, @Nullable Object content, Map<?, ?> type) {
    return switch (form) {
      case REFERENCE -> identified(content);
      case ITEMS -> container(NodeKind.LIST, as(List.class, content, form), type);
      case ENTRIES -> {
        require(as(List.class, content, form).size() % 2 == 0, "has a key without a value");
        yield container(NodeKind.MAP, as(List.class, content, form), type);
      }
      case TEXT -> scalar(as(String.class, content, form), className(type));
      case UTF16 -> {
        Object bytes = Conversions.convert(as(String.class, content, form), byte[].class, true);
        yield scalar(
            ValueType.UTF16.fromLeaf().apply(as(byte[].class, bytes, form)), className(type));
      }
      default -> {
        String name = as(String.class, content, form);
        yield constant(name, as(Object.class, JsonWriter.CONSTANTS.get(name), form));
      }
    };
  }

  /** A secret can only be put back into an object: as the entry of a map it would be shown. */
  private TreeNode object(Map<?, ?> members, String type) {
    List<String> names = members.keySet().stream()
        .map(String::valueOf)
        .filter(name -> !NO_FIELDS.contains(name))
        .toList();
    Map<?, ?> types =
        members.containsKey(TYPES) ? as(Map.class, members.get(TYPES), TYPES) : Map.of();
    Map<?, ?> orders =
        members.containsKey(ORDER) ? as(Map.class, members.get(ORDER), ORDER) : Map.of();
    count(1 + names.size());
    TreeNode node = new TreeNode(shape(type, names), new Object[names.size()]);
    String outer = field;
    for (int at = 0; at < names.size(); at++) {
      field = names.get(at);
      Object json = members.get(field);
      if (json instanceof Map<?, ?> map && orders.containsKey(field) && !map.containsKey(TYPE)) {
        Map<Object, @Nullable Object> ordered = new LinkedHashMap<>(map);
        ordered.put(ORDER, orders.get(field));
        json = ordered;
      }
      node.values()[at] = json instanceof String text && text.startsWith("<secret:")
          ? hidden(text, field)
          : value(json, types.get(field));
    }
    field = outer;
    return node;
  }

  /** Keeps the former names and secret marks of the stored class, which matter until the state is migrated. */
  private Shape shape(String type, List<String> names) {
    List<String> key = new ArrayList<>(names);
    key.add(type);
    return shapes.computeIfAbsent(key, first -> {
      count(type.length() + names.stream().mapToInt(String::length).sum());
      Shape stored = storedShapes.getOrDefault(type, Shape.of(NodeKind.OBJECT, type));
      return stored.withFields(names.stream()
          .map(name -> stored.indexOf(name) < 0
              ? new Name(name, List.of(), secrets.contains(name))
              : stored.fields().get(stored.indexOf(name)))
          .toList());
    });
  }

  private TreeNode map(Map<?, ?> members, Map<?, ?> type) {
    Set<String> names = new LinkedHashSet<>();
    members.keySet().forEach(name -> names.add((String) name));
    Collection<String> keys = names;
    if (names.remove(ORDER)) {
      List<?> exported = as(List.class, members.get(ORDER), ORDER);
      keys = KeyOrder.restore(names, exported.stream().map(String::valueOf).toList(), rearranged);
    }
    String keyClass = type.containsKey(KEYS) ? as(String.class, type.get(KEYS), KEYS) : "";
    TreeNode node = empty(NodeKind.MAP, 2 * keys.size(), type);
    int at = node.shape().fields().size();
    for (String key : keys) {
      node.values()[at++] = scalar(key, keyClass);
      node.values()[at++] = element(members.get(key), type);
    }
    return node;
  }

  private TreeNode container(NodeKind kind, List<?> elements, Map<?, ?> type) {
    TreeNode node = empty(kind, elements.size(), type);
    int at = node.shape().fields().size();
    for (Object element : elements) {
      node.values()[at++] = element(element, type);
    }
    return node;
  }

  private @Nullable Object element(@Nullable Object json, Map<?, ?> type) {
    return value(json, type.get(JsonWriter.group(json)));
  }

  private TreeNode empty(NodeKind kind, int elements, Map<?, ?> type) {
    count(1 + elements);
    String name = className(type);
    Shape shape = kind == NodeKind.LIST && name.startsWith("[")
        ? shapes.computeIfAbsent(List.of(name, "[]"), array -> Shape.of(kind, name))
        : Optional.ofNullable(ContainerType.named(name))
            .filter(named -> named.shape().kind() == kind)
            .orElseGet(() -> requireNonNull(ContainerType.choose(kind, "", Object.class)))
            .shape();
    TreeNode node = new TreeNode(shape, new Object[shape.fields().size() + elements]);
    for (int at = 0; at < shape.fields().size(); at++) {
      Object parameter = type.get("@" + shape.fields().get(at).current());
      node.values()[at] = parameter == null ? null : value(parameter, null);
    }
    return node;
  }

  /** Counts the least that a value takes in a state. */
  private void count(int bytes) {
    size += bytes;
    if (size > serialization.maxBytes()) {
      throw new LimitExceededException();
    }
  }

  private <T> T as(Class<T> expected, @Nullable Object json, String member) {
    require(expected.isInstance(json), "has an invalid " + member);
    return expected.cast(requireNonNull(json));
  }

  private void require(boolean valid, String problem) {
    if (!valid) {
      throw error(problem);
    }
  }

  private MismatchException error(String problem) {
    return new MismatchException(
        (field.isEmpty() ? "the state " : "the field '" + field + "' ") + problem);
  }
}
