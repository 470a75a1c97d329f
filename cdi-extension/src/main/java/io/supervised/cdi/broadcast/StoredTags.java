package io.supervised.cdi.broadcast;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.supervised.FormerNames;
import io.supervised.engine.base.reflect.Reflection;
import io.supervised.engine.child.delivery.DurableObservers;
import io.supervised.engine.codec.reflect.SignatureClosure;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Translates the {@link EventTags} of a pending durable event to the names of this release. A class is found by its name, by
 * {@link FormerNames} or by its simple name, as in a stored message. Immutable.
 */
final class StoredTags implements DurableObservers.Renames {

  private static final Pattern TYPE_NAME = Pattern.compile("[^<>;\\[\\]]+");

  /** The classes that the durable events and their observers name in this release. */
  private final Set<Class<?>> known;

  private final ClassLoader loader;

  StoredTags(Collection<Type> types, Collection<Annotation> qualifiers, ClassLoader loader) {
    this.known = new HashSet<>(SignatureClosure.ofNamed(types));
    this.loader = loader;
    qualifiers.forEach(this::addClassesOf);
  }

  private void addClassesOf(Object value) {
    if (value instanceof Annotation annotation) {
      known.add(annotation.annotationType());
      EventTags.members(annotation.annotationType())
          .forEach(member -> addClassesOf(EventTags.valueOf(member, annotation)));
    } else if (value instanceof Object[] array) {
      Stream.of(array).forEach(this::addClassesOf);
    } else if (value instanceof Class<?> type) {
      known.add(type);
    }
  }

  @Override
  public Optional<String> current(String tag, boolean observed) {
    Translation translation = new Translation(observed);
    try {
      return Optional.of(tag.startsWith("@") ? translation.qualifier(tag) : translation.type(tag));
    } catch (NoSuchElementException gone) {
      return Optional.empty();
    }
  }

  /** The translation of one tag. Its methods throw {@link NoSuchElementException} for a name without a counterpart. */
  private final class Translation {

    private final boolean observed;

    Translation(boolean observed) {
      this.observed = observed;
    }

    String type(String tag) {
      return TYPE_NAME
          .matcher(tag)
          .replaceAll(name -> Matcher.quoteReplacement(
              name.group().matches("[a-z]+") // a primitive
                  ? name.group()
                  : classOf(name.group()).getName()));
    }

    /** A class that an observer has named must still be named by an event or observer. Otherwise it may have been replaced. */
    private Class<?> classOf(String name) {
      return only(known, type -> type.getName().equals(name))
          .or(() ->
              name.startsWith("java.") ? Reflection.findClass(name, loader) : Optional.empty())
          .or(() -> only(known, type -> lists(type, name) || lists(type, simple(name))))
          .or(() -> only(known, type -> type.getSimpleName().equals(simple(name))))
          .or(() -> observed ? Optional.empty() : Reflection.findClass(name, loader))
          .orElseThrow();
    }

    String qualifier(String text) {
      return annotation(classOf(text.substring(1, text.indexOf('('))), text);
    }

    /** A new member has its default. A member that is added while another is removed may be a renamed one. */
    private String annotation(Class<?> type, String text) {
      Map<String, String> stored = new HashMap<>();
      for (String member : parts(text, text.indexOf('('))) {
        int equals = member.indexOf('=');
        stored.put(member.substring(0, equals), member.substring(equals + 1));
      }
      List<String> members = new ArrayList<>();
      boolean added = false;
      for (Method member : EventTags.members(type).toList()) {
        String value = stored.remove(member.getName());
        added |= value == null;
        members.add(member.getName() + "="
            + (value == null
                ? Optional.ofNullable(member.getDefaultValue())
                    .map(EventTags::valueText)
                    .orElseThrow()
                : value(member.getReturnType(), value)));
      }
      if (!type.isAnnotation() || (added && !stored.isEmpty())) {
        throw new NoSuchElementException(text);
      }
      return "@" + type.getName() + "(" + String.join(";", members) + ")";
    }

    private String value(Class<?> type, String text) {
      if (type.isArray() != text.startsWith("[") || type.isAnnotation() != text.startsWith("@")) {
        throw new NoSuchElementException(text);
      } else if (type.isArray()) {
        return parts(text, 0).stream()
            .map(element -> value(type.getComponentType(), element))
            .collect(joining(";", "[", "]"));
      } else if (type.isAnnotation()) {
        return annotation(type, text);
      }
      String plain = URLDecoder.decode(text, UTF_8);
      if (type.isEnum()) {
        return URLEncoder.encode(constant(type, plain), UTF_8);
      }
      String name = plain.substring(plain.indexOf(' ') + 1); // after "class" or "interface"
      return type == Class.class && !name.equals(plain) && !name.startsWith("[")
          ? EventTags.valueText(classOf(name))
          : text;
    }
  }

  private static String constant(Class<?> type, String name) {
    List<Field> constants =
        Stream.of(type.getFields()).filter(Field::isEnumConstant).toList();
    return only(constants, constant -> constant.getName().equals(name))
        .or(() -> only(constants, constant -> lists(constant, name)))
        .orElseThrow()
        .getName();
  }

  /** Splits the text between an opening bracket and the last character at the separators of that level. */
  private static List<String> parts(String text, int opening) {
    List<String> parts = new ArrayList<>();
    int start = opening + 1;
    int depth = 0;
    for (int at = start; at < text.length(); at++) {
      char next = text.charAt(at);
      if (depth == 0 && (next == ';' || (at == text.length() - 1 && at > opening + 1))) {
        parts.add(text.substring(start, at));
        start = at + 1;
      }
      depth += next == '(' || next == '[' ? 1 : next == ')' || next == ']' ? -1 : 0;
    }
    return parts;
  }

  private static boolean lists(AnnotatedElement declaration, String name) {
    FormerNames former = declaration.getAnnotation(FormerNames.class);
    return former != null && List.of(former.value()).contains(name);
  }

  private static String simple(String name) {
    return name.substring(Math.max(name.lastIndexOf('.'), name.lastIndexOf('$')) + 1);
  }

  private static <T> Optional<T> only(Collection<T> candidates, Predicate<T> test) {
    List<T> found = candidates.stream().filter(test).toList();
    return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
  }
}
