package io.supervised.engine.codec.json;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.codec.StateSerialization;
import io.supervised.engine.codec.adapter.Adapter;
import io.supervised.engine.codec.adapter.Adapters;
import io.supervised.engine.codec.mapping.BeanSchema;
import io.supervised.engine.codec.mapping.ContainerType;
import io.supervised.engine.codec.mapping.Conversions;
import io.supervised.engine.codec.mapping.DeclaredType;
import io.supervised.engine.codec.mapping.StoredScalars;
import io.supervised.engine.codec.mapping.ValueType;
import io.supervised.engine.codec.mapping.WrapperType;
import io.supervised.engine.codec.tree.AdaptedShapes;
import io.supervised.engine.codec.tree.Name;
import io.supervised.engine.codec.tree.NodeKind;
import io.supervised.engine.codec.tree.StateDocument;
import io.supervised.engine.codec.tree.TreeNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/**
 * Shows one tree as JSON that {@link JsonReader} turns into the same tree. What neither JSON nor the declared type expresses is written
 * next to the value if possible, so that scripts find plain arrays, objects and scalars. Secret and serialized values become placeholders.
 */
public final class JsonWriter {
  static final String ID = "@id";
  static final String REFERENCE = "@ref";
  static final String ITEMS = "@items";
  static final String ENTRIES = "@entries";
  static final String TEXT = "@text";
  static final String UTF16 = "@utf16";
  static final String CONSTANT = "@constant";
  static final String VALUE = "@value";
  static final String CLASS = "@class";
  static final String CONTENT = "@content";
  static final String KEYS = "@keys";
  static final String TYPES = "@types";
  static final String ORDER = "@order";
  static final String OBJECTS = "@objects";
  static final String EXPORT = "@export";

  /** The class of a null that stands where an optional is declared, and would otherwise become an empty one. */
  static final String NULL = "null";

  /** Comparators that need no placeholder, which only the current state could resolve. */
  static final Map<String, Object> CONSTANTS = Map.of(
      "reverseOrder",
      Collections.reverseOrder(),
      "CASE_INSENSITIVE_ORDER",
      String.CASE_INSENSITIVE_ORDER);

  /** Deeper nodes move to {@link #OBJECTS}. Each takes up to three levels, and jq 1.6 reads 128. */
  private static final int MAX_DEPTH = 40;

  /** A state stores a repeated text once. Beyond so many repeated characters, placeholders keep the document within the heap. */
  private static final long MAX_REPEATED_CHARS = 8 << 20;

  private static final int LONG_TEXT = 64;

  /** A value behind a placeholder; {@code field} is the only field name under which a secret may be put back. */
  record Hidden(@Nullable Object value, @Nullable String field) {}

  /** The JSON of a value, and what a reader must know in addition. */
  private record Shown(@Nullable Object json, Map<String, @Nullable Object> type) {
    Shown(@Nullable Object json) {
      this(json, Map.of());
    }

    @Nullable
    Object hint() {
      return type.size() == 1 ? type.getOrDefault(CLASS, type) : type;
    }

    @Nullable
    Object inline() {
      if (type.isEmpty()) {
        return json;
      }
      Map<String, @Nullable Object> typed = new LinkedHashMap<>(type);
      typed.put(VALUE, json);
      return typed;
    }
  }

  /** The position of a value. The type is null where the binder does not convert, as in a field that this release lacks. */
  private record Place(String path, @Nullable DeclaredType declared, int depth) {
    Place inner(String step, @Nullable DeclaredType type) {
      return new Place(path + step, declared == null ? null : type, depth + 1);
    }

    DeclaredType type() {
      return declared == null ? DeclaredType.ANY : declared;
    }
  }

  private record Slot(String type, DeclaredType declared) {}

  private record Deferred(TreeNode node, Place place) {}

  private final TreeNode root;
  private final Set<String> secretNames;
  private final @Nullable BeanSchema schema;
  private final @Nullable StateSerialization serialization;
  private final Map<Slot, Map<String, DeclaredType>> fieldTypes = new HashMap<>();
  private final Map<TreeNode, Integer> ids = new LinkedHashMap<>();
  private final List<Deferred> deferred = new ArrayList<>();
  private final Map<String, Hidden> hidden = new HashMap<>();
  private final Map<String, @Nullable Object> document = new LinkedHashMap<>();
  private final Set<String> longTexts = new HashSet<>();
  private long repeatedChars;
  private boolean described;

  /** States the class of every value. Masks the fields that the tree marks as secret, and all with one of these names. */
  public JsonWriter(TreeNode root, Set<String> secretNames) {
    this(root, secretNames, null, null);
  }

  /** Omits the classes that follow from the declarations of a bean. */
  public JsonWriter(TreeNode root, BeanSchema schema, StateSerialization serialization) {
    this(root, schema.secretNames(), schema, serialization);
  }

  private JsonWriter(
      TreeNode root,
      Set<String> secretNames,
      @Nullable BeanSchema schema,
      @Nullable StateSerialization serialization) {
    this.root = root;
    this.secretNames = secretNames;
    this.schema = schema;
    this.serialization = serialization;
    Map<String, DeclaredType> types =
        schema == null ? Map.of() : byName(schema.root().fields(), schema.types()::get);
    fields(root, types, new Place("", DeclaredType.ANY, 0), document);
    List<Object> objects = new ArrayList<>();
    for (int next = 0; next < deferred.size(); next++) {
      objects.add(definition(deferred.get(next).node(), deferred.get(next).place()));
    }
    if (!objects.isEmpty()) {
      document.put(OBJECTS, objects);
    }
    if (described || !ids.isEmpty()) {
      document.put(EXPORT, Integer.toHexString(document.hashCode()));
    }
  }

  public String json() {
    return JsonText.write(document);
  }

  TreeNode root() {
    return root;
  }

  Map<String, Hidden> hidden() {
    return hidden;
  }

  Map<TreeNode, Integer> ids() {
    return ids;
  }

  /** Identifies the document; null if it consists of values alone. */
  @Nullable
  Object mark() {
    return document.get(EXPORT);
  }

  static boolean isSecret(Name field, Set<String> secretNames) {
    return field.secret()
        || (!secretNames.isEmpty() && field.all().anyMatch(secretNames::contains));
  }

  Set<String> secretNames() {
    return secretNames;
  }

  static boolean isPlaceholder(String text) {
    return text.startsWith("<secret:") || text.startsWith("<serialized:");
  }

  /** The member of a collection's type that describes those elements which have this form in JSON. */
  static String group(@Nullable Object json) {
    if (json instanceof Map || json instanceof List) {
      return json instanceof Map ? "@maps" : "@arrays";
    } else if (json instanceof Number || json instanceof String) {
      return json instanceof Number ? "@numbers" : "@texts";
    }
    return json == null ? "@nulls" : "@booleans";
  }

  private void fields(
      TreeNode node,
      Map<String, DeclaredType> declared,
      Place place,
      Map<String, @Nullable Object> members) {
    Map<String, @Nullable Object> types = new LinkedHashMap<>();
    Map<String, @Nullable Object> orders = new LinkedHashMap<>();
    for (int at = 0; at < node.values().length; at++) {
      Name field = node.shape().fields().get(at);
      String name = field.current();
      Place inner = place.inner(place.path().isEmpty() ? name : "." + name, declared.get(name));
      Shown shown = isSecret(field, secretNames)
          ? hide("secret:" + inner.path(), new Hidden(node.values()[at], name))
          : value(node.values()[at], inner);
      members.put(name, shown.json());
      if (!shown.type().isEmpty()) {
        types.put(name, shown.hint());
      }
      if (shown.json() instanceof Map<?, ?> map && map.get(ORDER) instanceof List) {
        orders.put(name, map.remove(ORDER));
      }
    }
    if (!types.isEmpty()) {
      members.put(TYPES, types);
    }
    if (!orders.isEmpty()) {
      members.put(ORDER, orders);
    }
  }

  private Map<String, DeclaredType> fieldTypes(TreeNode node, @Nullable DeclaredType declared) {
    BeanSchema bean = schema;
    StateSerialization classes = serialization;
    if (declared == null || bean == null || classes == null) {
      return Map.of();
    }
    return fieldTypes.computeIfAbsent(
        new Slot(node.type(), declared),
        slot -> classes
            .load(slot.type())
            .filter(type -> classes.allows(type) && declared.raw().isAssignableFrom(type))
            .map(bean::model)
            .map(model -> byName(
                model.shape().fields(),
                at -> declared.asSubtype(model.type()).typeOf(model.fields().get(at))))
            .orElse(Map.of()));
  }

  private static Map<String, DeclaredType> byName(
      List<Name> fields, IntFunction<DeclaredType> types) {
    Map<String, DeclaredType> byName = new HashMap<>();
    for (int at = 0; at < fields.size(); at++) {
      byName.put(fields.get(at).current(), types.apply(at));
    }
    return byName;
  }

  private Shown hide(String label, Hidden value) {
    String unique = label;
    while (hidden.putIfAbsent("<" + unique + ">", value) != null) {
      unique += "'";
    }
    return new Shown("<" + unique + ">");
  }

  private Shown value(@Nullable Object value, Place place) {
    Shown shown;
    switch (value) {
      case TreeNode node when isOpaque(node) -> shown = opaque(node, place);
      case TreeNode node
      when (node.isShared() || (place.depth() > MAX_DEPTH && StoredScalars.scalar(node) == null)) ->
        shown = new Shown(identified(node, place));
      case String text
      when isRepeatedTooOften(text) ->
        shown = hide("serialized:" + place.path() + " String", new Hidden(text, null));
      case null -> {
        boolean optional = WrapperType.forClass(place.type().raw()) != null;
        shown = new Shown(null, optional ? Map.of(CLASS, NULL) : Map.of());
      }
      default -> shown = content(value, place);
    }
    described |= !shown.type().isEmpty();
    return shown;
  }

  private boolean isRepeatedTooOften(String text) {
    if (text.length() > LONG_TEXT && !longTexts.add(text)) {
      repeatedChars += text.length();
      return repeatedChars > MAX_REPEATED_CHARS;
    }
    return false;
  }

  /** A nested document is hidden whole, because its fields may have become secret since it was written. */
  private static boolean isOpaque(TreeNode node) {
    return node.kind() == NodeKind.SERIALIZED
        || StateDocument.isNestedIn(node)
        || (node.kind() == NodeKind.VALUE
            && (node.type().equals("BigDecimal") || node.type().equals("BigInteger"))
            && String.valueOf(node.values()[0]).length() > Conversions.MAX_DIGITS);
  }

  private Shown opaque(TreeNode node, Place place) {
    Shown placeholder =
        hide("serialized:" + place.path() + " " + node.type(), new Hidden(node, null));
    return CONSTANTS.entrySet().stream()
        .filter(constant -> constant.getValue().getClass().getName().equals(node.type()))
        .map(constant -> new Shown(Map.of(CONSTANT, constant.getKey())))
        .findFirst()
        .orElse(placeholder);
  }

  private Object identified(TreeNode node, Place place) {
    if (ids.putIfAbsent(node, ids.size() + 1) == null) {
      // The binder may reach a shared node through another declaration.
      DeclaredType declared = place.declared() == null ? null : DeclaredType.ANY;
      if (place.depth() <= MAX_DEPTH) {
        return definition(node, new Place(place.path(), declared, place.depth()));
      }
      deferred.add(new Deferred(node, new Place("@" + ids.size(), declared, 1)));
    }
    return Map.of(REFERENCE, requireNonNull(ids.get(node)));
  }

  private Object definition(TreeNode node, Place place) {
    Map<String, @Nullable Object> members = new LinkedHashMap<>();
    members.put(ID, ids.get(node));
    Shown shown = content(node, place);
    members.putAll(shown.type());
    if (shown.json() instanceof Map<?, ?> json
        && (node.kind() == NodeKind.OBJECT || node.kind() == NodeKind.MAP)) {
      json.forEach((name, member) -> members.put((String) name, member));
    } else {
      members.put(node.kind() == NodeKind.LIST ? ITEMS : VALUE, shown.json());
    }
    return members;
  }

  private Shown content(Object value, Place place) {
    Object json = JsonScalars.json(value);
    if (json != null) {
      return leaf(value, json, place.type());
    }
    TreeNode node = (TreeNode) value;
    if (node.kind() != NodeKind.OBJECT) {
      return node.kind() == NodeKind.WRAPPER ? wrapper(node, place) : container(node, place);
    }
    Map<String, @Nullable Object> members = new LinkedHashMap<>(4);
    members.put(PlainTree.TYPE, node.type());
    fields(node, fieldTypes(node, place.declared()), place, members);
    return new Shown(members);
  }

  private static Shown leaf(Object value, Object json, DeclaredType declared) {
    Object escaped = json;
    if (json instanceof String text && !ValueType.isLeaf(text)) {
      escaped = Map.of(UTF16, StoredScalars.scalar(ValueType.UTF16.toLeaf().apply(text)));
    } else if (json instanceof String text && isPlaceholder(text)) {
      escaped = Map.of(TEXT, text);
    }
    return new Shown(
        escaped,
        JsonScalars.isEvident(value, declared)
            ? Map.of()
            : Map.of(CLASS, JsonScalars.className(value)));
  }

  private Shown wrapper(TreeNode node, Place place) {
    if (AdaptedShapes.isAdapted(node)) {
      return adapted(node, place);
    }
    WrapperType wrapper = WrapperType.named(node.type());
    DeclaredType content = wrapper.content(place.type());
    Object inner = node.values()[0];
    Shown shown = value(inner, place.inner("", content));
    // The binder adds a declared wrapper, unless the content could be that wrapper itself.
    if (place.type().raw() == wrapper.type()
        && !wrapper.isView()
        && shown.type().isEmpty()
        && !(inner instanceof TreeNode other
            && (other.kind() == NodeKind.WRAPPER || other.kind() == NodeKind.SERIALIZED))) {
      return shown;
    }
    return wrapped(node, shown);
  }

  /** Shows the form. The binder applies the adapter of a declared type to it without being told. */
  private Shown adapted(TreeNode node, Place place) {
    Adapters adapters = serialization == null ? null : serialization.adapters();
    Adapter adapter = adapters == null ? null : adapters.of(place.type().raw());
    boolean declared = adapter != null && adapter.shape().equals(node.shape());
    Shown shown = value(
        node.values()[0],
        place.inner("", adapter != null && declared ? place.type().formOf(adapter) : null));
    return declared
            && shown.json() != null
            && shown.type().isEmpty()
            && !AdaptedShapes.isAdapted(node.values()[0])
        ? shown
        : wrapped(node, shown);
  }

  private static Shown wrapped(TreeNode node, Shown shown) {
    Map<String, @Nullable Object> type = new LinkedHashMap<>();
    type.put(CLASS, node.type());
    if (!shown.type().isEmpty()) {
      type.put(CONTENT, shown.hint());
    }
    return new Shown(shown.json(), type);
  }

  private Shown container(TreeNode node, Place place) {
    Map<String, @Nullable Object> type = containerType(node, place);
    List<@Nullable Object> elements = node.elements();
    boolean map = node.kind() == NodeKind.MAP;
    List<String> keys = map && !ids.containsKey(node) ? textKeys(elements) : null;
    List<Shown> shown = new ArrayList<>();
    for (int at = keys == null ? 0 : 1; at < elements.size(); at += keys == null ? 1 : 2) {
      String step = "[" + (keys == null ? String.valueOf(at) : keys.get(at / 2)) + "]";
      shown.add(value(
          elements.get(at), place.inner(step, place.type().argument(map ? at % 2 : 0))));
    }
    List<@Nullable Object> values = describeTogether(shown, type);
    if (keys == null) {
      return new Shown(map ? Map.of(ENTRIES, values) : values, type);
    }
    Map<String, @Nullable Object> members = new LinkedHashMap<>();
    keys.forEach(key -> members.put(key, values.get(members.size())));
    if (!keys.isEmpty()
        && !(elements.get(0) instanceof String)
        && !JsonScalars.isDetermined(place.type().argument(0))) {
      type.put(KEYS, JsonScalars.className(requireNonNull(elements.get(0))));
    }
    if (hasOwnOrder(node) && KeyOrder.isAtRisk(keys)) {
      members.put(ORDER, keys);
      described = true;
    }
    return new Shown(members, type);
  }

  /** Whether the order of the elements is part of the value, and does not follow from them. */
  static boolean hasOwnOrder(TreeNode node) {
    ContainerType type = ContainerType.named(node.type());
    return type == null
        || !(type.hashed()
            || type.type() == EnumMap.class
            || SortedMap.class.isAssignableFrom(type.type()));
  }

  private Map<String, @Nullable Object> containerType(TreeNode node, Place place) {
    Map<String, @Nullable Object> type = new LinkedHashMap<>(4);
    Class<?> declared = place.type().raw();
    ContainerType usual = ContainerType.choose(node.kind(), "", declared);
    boolean known = node.type().startsWith("[") || ContainerType.named(node.type()) != null;
    if (known
        && !node.type()
            .equals(usual == null ? declared.getName() : usual.shape().type().current())) {
      type.put(CLASS, ContainerType.name(node.shape()));
    }
    for (Name field : node.shape().fields()) {
      String name = field.current();
      Object parameter = node.field(name);
      if (parameter != null
          && !parameter.equals(false)
          && !(name.equals(ContainerType.ENUM_TYPE)
              && place.type().argument(0).raw().isEnum())) {
        type.put(CLASS, node.type());
        type.put(
            "@" + name,
            value(parameter, place.inner(".@" + name, DeclaredType.ANY)).inline());
      }
    }
    return type;
  }

  /** States a type once if all elements of the same JSON form have it. Otherwise each carries its own, so that it moves with the element. */
  private static List<@Nullable Object> describeTogether(
      List<Shown> elements, Map<String, @Nullable Object> type) {
    Map<String, Shown> first = new LinkedHashMap<>();
    Set<String> mixed = new HashSet<>();
    for (Shown element : elements) {
      String group = group(element.json());
      if (!first.computeIfAbsent(group, none -> element).type().equals(element.type())) {
        mixed.add(group);
      }
    }
    first.forEach((group, element) -> {
      if (!mixed.contains(group) && !element.type().isEmpty()) {
        type.put(group, element.hint());
      }
    });
    List<@Nullable Object> values = new ArrayList<>(elements.size());
    elements.forEach(
        each -> values.add(mixed.contains(group(each.json())) ? each.inline() : each.json()));
    return values;
  }

  /** Null unless all keys have the same class and can be names in a JSON object. */
  private static @Nullable List<String> textKeys(List<@Nullable Object> entries) {
    List<String> keys = new ArrayList<>();
    for (int at = 0; at < entries.size(); at += 2) {
      Object key = entries.get(at);
      String text =
          key instanceof TreeNode node && (node.isShared() || isOpaque(node)) ? null : keyText(key);
      if (text == null
          || text.startsWith("@")
          || !ValueType.isLeaf(text)
          || !JsonScalars.className(requireNonNull(key))
              .equals(JsonScalars.className(requireNonNull(entries.get(0))))) {
        return null;
      }
      keys.add(text);
    }
    return new HashSet<>(keys).size() == keys.size() ? keys : null;
  }

  static @Nullable String keyText(@Nullable Object key) {
    return Objects.toString(StoredScalars.scalar(key), null);
  }
}
