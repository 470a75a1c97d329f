package io.supervised.engine.codec.adapter;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.base.thread.Lazy;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Maps the values of Jakarta JSON Processing to maps, lists, strings, numbers, booleans and null. A nested object or array stays in the
 * form as it is, and is adapted in turn, so the depth of a document needs no stack.
 */
final class JsonValues {
  static final String TYPE = "jakarta.json.JsonValue";

  private final Class<?> type;
  private final Class<?> stringType;
  private final Class<?> numberType;
  private final Map<@Nullable Object, Object> constants = new HashMap<>();
  private final LibraryMethod getString;
  private final LibraryMethod getNumber;
  private final LibraryMethod createString;
  private final LibraryMethod createNumber;
  private final LibraryMethod createObject;
  private final LibraryMethod createArray;
  private final LibraryMethod addMember;
  private final LibraryMethod addElement;
  private final LibraryMethod buildObject;
  private final LibraryMethod buildArray;

  /** Looked up once, because that searches the class path. */
  private final Lazy<Object> provider;

  private JsonValues(Class<?> type) {
    this.type = type;
    stringType = LibraryMethod.sibling(type, "JsonString");
    numberType = LibraryMethod.sibling(type, "JsonNumber");
    constants.put(true, LibraryMethod.constant(type, "TRUE"));
    constants.put(false, LibraryMethod.constant(type, "FALSE"));
    constants.put(null, LibraryMethod.constant(type, "NULL"));
    getString = LibraryMethod.of(stringType, "getString");
    getNumber = LibraryMethod.of(numberType, "bigDecimalValue");
    Class<?> providers = LibraryMethod.sibling(type, "spi.JsonProvider");
    provider = new Lazy<>(LibraryMethod.of(providers, "provider")::callStatic);
    createString = LibraryMethod.of(providers, "createValue", String.class);
    createNumber = LibraryMethod.of(providers, "createValue", BigDecimal.class);
    createObject = LibraryMethod.of(providers, "createObjectBuilder");
    createArray = LibraryMethod.of(providers, "createArrayBuilder");
    Class<?> objects = createObject.method().getReturnType();
    Class<?> arrays = createArray.method().getReturnType();
    addMember = LibraryMethod.of(objects, "add", String.class, type);
    addElement = LibraryMethod.of(arrays, "add", type);
    buildObject = LibraryMethod.of(objects, "build");
    buildArray = LibraryMethod.of(arrays, "build");
  }

  static Adapter adapter(Class<?> type) {
    JsonValues json = new JsonValues(type);
    return Adapter.ofTrees(type, json::toForm, json::fromForm, value -> false);
  }

  private @Nullable Object toForm(Object value) {
    if (value instanceof Map<?, ?> object) {
      Map<Object, @Nullable Object> members = new LinkedHashMap<>();
      object.forEach((name, member) -> members.put(name, part(member)));
      return members;
    } else if (value instanceof List<?> array) {
      List<@Nullable Object> elements = new ArrayList<>(array.size());
      array.forEach(element -> elements.add(part(element)));
      return elements;
    }
    return part(value);
  }

  private @Nullable Object part(Object value) {
    if (value instanceof Map || value instanceof List) {
      return value;
    } else if (stringType.isInstance(value)) {
      return getString.call(value);
    } else if (numberType.isInstance(value)) {
      return narrowest((BigDecimal) getNumber.call(value));
    }
    for (Map.Entry<@Nullable Object, Object> constant : constants.entrySet()) {
      if (constant.getValue().equals(value)) {
        return constant.getKey();
      }
    }
    throw new IllegalArgumentException(value.getClass().getName() + " is no standard JSON value");
  }

  /** An {@code Integer} takes less space, and is shown as a plain number. */
  private static Number narrowest(BigDecimal number) {
    if (number.scale() == 0 && number.unscaledValue().bitLength() < Integer.SIZE) {
      return number.intValue();
    }
    return number;
  }

  private Object fromForm(@Nullable Object form) {
    if (form == null || form instanceof Boolean) {
      return requireNonNull(constants.get(form));
    } else if (type.isInstance(form)) {
      return form;
    } else if (form instanceof Map<?, ?> members) {
      Object builder = createObject.call(provider.get());
      members.forEach((name, member) -> addMember.call(builder, name, fromForm(member)));
      return buildObject.call(builder);
    } else if (form instanceof List<?> elements) {
      Object builder = createArray.call(provider.get());
      elements.forEach(element -> addElement.call(builder, fromForm(element)));
      return buildArray.call(builder);
    }
    return form instanceof Number number
        ? createNumber.call(provider.get(), new BigDecimal(number.toString()))
        : createString.call(provider.get(), form);
  }
}
