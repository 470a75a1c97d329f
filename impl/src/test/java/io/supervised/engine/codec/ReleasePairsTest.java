package io.supervised.engine.codec;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Keep;
import io.supervised.SerializationException;
import io.supervised.engine.base.format.FormatGate;
import io.supervised.engine.base.stub.MethodTable;
import io.supervised.engine.call.contract.MethodContract;
import io.supervised.engine.child.ledger.StoredValues;
import io.supervised.engine.child.state.Rollout.Gap;
import io.supervised.engine.codec.allow.AllowList;
import io.supervised.engine.codec.mapping.CallValues;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Passes generated values between generated pairs of releases, as a call and as a stored message. The receiver has every value, or knows
 * that it lacks one. {@code -Dpairs=500} tries more, from {@code -Dpairs.seed}.
 */
@Tag("proves:two-releases")
class ReleasePairsTest {

  private static final int FIRST_SEED = Integer.getInteger("pairs.seed", 1);
  private static final int PAIRS = Integer.getInteger("pairs", 24);
  private static final int TYPES = 4;
  private static final int VALUES = 10;

  /** The type of a field, and an expression for its value. {@code r} is a {@code Random}. */
  private record Kind(String type, String value) {}

  private static final List<Kind> LEAVES = List.of(
      new Kind("int", "r.nextInt(2)"),
      new Kind("boolean", "r.nextBoolean()"),
      new Kind("String", "r.nextBoolean() ? null : \"text\""),
      new Kind("E", "E.values()[r.nextInt(E.values().length)]"));

  /** {@code #} stands for the number of an earlier class. */
  private static final List<Kind> NESTED = List.of(
      new Kind("T#", "r.nextInt(4) == 0 ? null : t#(r)"),
      new Kind("Object", "t#(r)"),
      new Kind("List<T#>", "List.of(t#(r), t#(r))"),
      new Kind("Map<String, T#>", "Map.of(\"key\", t#(r))"),
      new Kind("T#[]", "new T#[] {t#(r)}"));

  /**
   * The members of an entity with a method {@code m}, in which {@code [[a|b]]} is a in the first release and b in the
   * second, and the gaps that a caller of each release meets in the other.
   */
  private record MethodChange(String members, List<Gap> ofFirstCaller, List<Gap> ofSecondCaller) {}

  private static final List<Gap> NONE = List.of();
  private static final List<Gap> OTHER = List.of(Gap.UNREADABLE);
  private static final List<Gap> WEAKER = List.of(Gap.WEAKER_METHOD);
  private static final List<Gap> FIELDS = List.of(Gap.MISSING_RESULT_FIELDS);

  private static final List<MethodChange> METHOD_CHANGES = List.of(
      new MethodChange("void m(List<[[Integer|Long]]> ids);", OTHER, OTHER),
      new MethodChange("Map<String, Set<[[Integer|Long]]>[]> m();", OTHER, OTHER),
      new MethodChange("Box<[[Integer|Long]]> m(); record Box<T>(T value) {}", OTHER, OTHER),
      new MethodChange("void m(List<[[Integer|Number]]> ids);", NONE, WEAKER),
      new MethodChange("List<[[Integer|Number]]> m();", WEAKER, NONE),
      new MethodChange("void m(List[[|<String>]] a, List<[[|? extends]] Number> b);", NONE, NONE),
      new MethodChange(
          "R m(R r); record R([[int|long]] id, List<[[Integer|Long]]> ids) {}", NONE, NONE),
      new MethodChange(
          "void m(R r); static class R extends Date { List<[[Integer|Long]]> ids; }",
          WEAKER,
          WEAKER),
      new MethodChange(
          "void m(R r); static class R extends ArrayList<[[Integer|Long]]> {}", WEAKER, WEAKER),
      new MethodChange("void m(String [[from|to]], String [[to|from]]);", OTHER, OTHER),
      new MethodChange("void m(String [[from|source]], String to);", NONE, NONE),
      new MethodChange("void m(String [[id|name]], int [[number|id]]);", NONE, NONE),
      new MethodChange(
          "List<R> m(); record R(P p) {} record P(int id [[, int price|]]) {}", FIELDS, NONE),
      new MethodChange(
          "R m(); sealed interface R {} record P([[int price|]]) implements R {}", FIELDS, NONE),
      new MethodChange(
          "R m(); record R(R next, [[int sum|@FormerNames(\"sum\") int total]]) {}", NONE, NONE),
      new MethodChange("Child<R> m(); @Supervised static class R { [[int count;|]] }", NONE, NONE),
      new MethodChange("[[|@UnitOfWork]] void m();", NONE, OTHER),
      new MethodChange("[[|@Transactional]] void m();", NONE, WEAKER),
      new MethodChange("[[|@ReadOnly @Deadline(\"1s\")]] void m();", NONE, NONE));

  private int complete;
  private int carried;
  private int reported;

  @Test
  void a_receiver_has_every_value_or_knows_that_it_lacks_one(@TempDir Path folder)
      throws Exception {
    try (URLClassLoader first =
            compile(folder.resolve("first"), FIRST_SEED, PAIRS, seed -> source(seed, 0));
        URLClassLoader second =
            compile(folder.resolve("second"), FIRST_SEED, PAIRS, seed -> source(seed, 1))) {
      for (int seed = FIRST_SEED; seed < FIRST_SEED + PAIRS; seed++) {
        Release older = new Release(first.loadClass("S" + seed));
        Release newer = new Release(second.loadClass("S" + seed));
        try {
          for (int value = 0; value < VALUES; value++) {
            pass(older, newer, value, change(seed) != Change.ADD);
            pass(newer, older, value, change(seed) != Change.REMOVE);
          }
        } catch (RuntimeException | AssertionError failed) {
          throw new AssertionError("-Dpairs=1 -Dpairs.seed=" + seed + " fails", failed);
        }
      }
    }
    assertThat(complete).isPositive();
    assertThat(reported).isPositive();
    assertThat(carried).isPositive();
  }

  @Test
  void a_holder_finds_each_changed_meaning_and_accepts_compatible_changes(@TempDir Path folder)
      throws Exception {
    int count = METHOD_CHANGES.size();
    try (URLClassLoader first = compile(folder.resolve("first"), 0, count, at -> entity(at, 1));
        URLClassLoader second = compile(folder.resolve("second"), 0, count, at -> entity(at, 2))) {
      for (int at = 0; at < count; at++) {
        Class<?> older = first.loadClass("S" + at);
        Class<?> newer = second.loadClass("S" + at);
        MethodChange expected = METHOD_CHANGES.get(at);
        assertThat(new MethodChange(expected.members(), gaps(older, newer), gaps(newer, older)))
            .isEqualTo(expected);
        assertThat(gaps(newer, newer)).isEmpty();
      }
    }
  }

  private static String entity(int change, int release) {
    return """
        import io.supervised.*; import java.lang.annotation.*; import java.util.*;
        @SupervisedEntity public abstract class S%d {
          @Retention(RetentionPolicy.RUNTIME) @interface Transactional {}
          public abstract %s
        }""".formatted(change, METHOD_CHANGES.get(change).members())
        .replaceAll("\\[\\[(.*?)\\|(.*?)]]", "$" + release);
  }

  private static List<Gap> gaps(Class<?> caller, Class<?> holder) {
    long key = MethodTable.of(caller).all().keySet().iterator().next();
    assertThat(MethodTable.of(holder).all()).containsOnlyKeys(key);
    String expected = MethodContract.expectedOf(List.of(caller), caller, key);
    return List.copyOf(MethodContract.gaps(holder, key, expected).keySet());
  }

  /** The value passes through a call and a message within the other release, neither of which may miss a field. */
  private void passBack(Release owner, Release other, Object value, byte[] result)
      throws IllegalAccessException {
    Object received;
    try {
      received = other.codec.decode(result, 0, result.length, "result")[0];
    } catch (SerializationException checkedByTheCaller) {
      return;
    }
    other.losses.clear();
    byte[] call = other.codec.encode(new Object[] {received}, "argument");
    if (!other.losses.isEmpty()) {
      assertThat(hasOwnForm(value)).isTrue();
      return;
    }
    Consumer<List<String>> guard = lacking -> assertThat(lacking).isEmpty();
    Object argument = other.codec.decode(call, 0, call.length, "argument", guard)[0];
    Object message = other.values.readEvent(other.values.write(argument), guard);
    byte[] back = other.codec.encode(new Object[] {message}, "argument");
    assertThat(leaves(owner.codec.decode(back, 0, back.length, "argument")[0]))
        .isEqualTo(leaves(value));
    carried += leaves(received).size() < leaves(value).size() ? 1 : 0;
  }

  private void pass(Release from, Release to, int seed, boolean mayLack) throws Exception {
    Object value =
        from.bean.getMethod("value", Random.class).invoke(null, new Random(seed * 7919L));
    byte[] call = from.codec.encode(new Object[] {value}, "argument");
    check(value, mayLack, guard -> to.codec.decode(call, 0, call.length, "argument", guard)[0]);
    byte[] stored = from.values.write(value);
    check(value, mayLack, guard -> to.values.readEvent(stored, guard));
    passBack(from, to, value, call);
  }

  private void check(Object sent, boolean mayLack, Function<Consumer<List<String>>, Object> reader)
      throws IllegalAccessException {
    List<String> lacking = new ArrayList<>();
    Object received;
    try {
      received = reader.apply(lacking::addAll);
    } catch (SerializationException refused) {
      // Java serialization cannot follow a rename, and a stored value must not lose a field in it.
      assertThat(mayLack || hasOwnForm(sent)).as(refused.getMessage()).isTrue();
      reported++;
      return;
    }
    boolean hasAll = leaves(received).entrySet().containsAll(leaves(sent).entrySet());
    assertThat(lacking.isEmpty())
        .as("%s for %s", leaves(received), leaves(sent))
        .isEqualTo(hasAll);
    assertThat(hasAll || mayLack).isTrue();
    complete += hasAll ? 1 : 0;
    reported += hasAll ? 0 : 1;
  }

  private static boolean hasOwnForm(Object value) throws IllegalAccessException {
    return leaves(value).keySet().stream().anyMatch(path -> path.contains("serial"));
  }

  private static Map<String, String> leaves(Object value) throws IllegalAccessException {
    Map<String, String> leaves = new TreeMap<>();
    collect("", value, leaves);
    return leaves;
  }

  private static void collect(String path, Object value, Map<String, String> leaves)
      throws IllegalAccessException {
    if (value instanceof Map<?, ?> map) {
      collect(path, map.values(), leaves);
    } else if (value instanceof Collection<?> elements) {
      collect(path, elements.toArray(), leaves);
    } else if (value instanceof Object[] array) {
      for (int at = 0; at < array.length; at++) {
        collect(path + "/" + at, array[at], leaves);
      }
    } else if (value == null
        || value instanceof Enum
        || value.getClass().getClassLoader() == null) {
      leaves.put(path, String.valueOf(value));
    } else {
      for (Field field : value.getClass().getDeclaredFields()) {
        if (!Modifier.isStatic(field.getModifiers())) {
          field.setAccessible(true);
          collect(path + "/" + field.getName().replace("Renamed", ""), field.get(value), leaves);
        }
      }
    }
  }

  private static final class Release {
    final Class<?> bean;
    final Codec codec;
    final StoredValues values;
    final List<String> losses = new ArrayList<>();

    Release(Class<?> bean) {
      this.bean = bean;
      this.codec = new Codec(
              AllowList.of(List.of(bean), List.of()),
              List.of(),
              bean.getClassLoader(),
              1 << 20,
              NoReferences.INSTANCE)
          .with(() -> FormatGate.CURRENT, CallValues::new);
      this.values = new StoredValues(bean, codec);
      codec.carried().enable(() -> true, losses::add);
    }
  }

  /** What the second release does besides renaming fields. */
  private enum Change {
    ADD,
    REMOVE,
    BOTH
  }

  private static Change change(int seed) {
    return Change.values()[Math.floorMod(seed, Change.values().length)];
  }

  /** Draws the same numbers for both releases. */
  private static String source(int seed, int release) {
    Random random = new Random(seed * 0x9E3779B97F4A7C15L);
    boolean hasAdded = release == 1 && change(seed) != Change.REMOVE;
    boolean hasRemoved = release == 0 && change(seed) != Change.ADD;
    StringBuilder source = new StringBuilder(
        """
        import io.supervised.*; import java.io.*; import java.util.*;
        public class S%d { enum E { A, B %s } public static Object value(Random r) { return t%d(r); }
        """.formatted(seed, random.nextInt(3) == 0 && hasAdded ? ", C" : "", TYPES - 1));
    for (int type = 0; type < TYPES; type++) {
      int form = random.nextInt(5);
      List<String> fields = new ArrayList<>(List.of(form == 0 ? "int serial" : "int id"));
      List<String> values = new ArrayList<>(List.of("r.nextInt(9)"));
      for (int number = 0; number < 4; number++) {
        List<Kind> kinds = type > 0 && random.nextBoolean() ? NESTED : LEAVES;
        Kind kind = kinds.get(random.nextInt(kinds.size()));
        String earlier = Integer.toString(random.nextInt(Math.max(1, type)));
        int fate = random.nextInt(12);
        if ((fate != 0 || hasAdded) && (fate != 1 || hasRemoved)) {
          boolean renamed = fate == 2 && release == 1;
          fields.add((renamed ? "@FormerNames(\"f" + number + "\") " : "")
              + kind.type().replace("#", earlier) + " f" + number + (renamed ? "Renamed" : ""));
          values.add(kind.value().replace("#", earlier));
        }
      }
      source
          .append(declaration(type, form, fields))
          .append(
              "public void take(T%1$d value) {} static T%1$d t%1$d(Random r) { return new T%1$d(%2$s); }%n"
                  .formatted(type, String.join(", ", values)));
    }
    return source + "}";
  }

  /** Form 0 is a class with its own serial form, 1 a plain class, and any other a record. */
  private static String declaration(int type, int form, List<String> fields) {
    if (form > 1) {
      return "record T%d(%s) implements Serializable {}".formatted(type, String.join(", ", fields));
    }
    return "static class T%1$d implements Serializable { static final long serialVersionUID = 1; %2$s; T%1$d(%3$s) { %4$s } %5$s }"
        .formatted(
            type,
            String.join("; ", fields),
            String.join(", ", fields).replaceAll("@\\S+", ""),
            fields.stream()
                .map(field ->
                    "this.%1$s = %1$s;".formatted(field.substring(field.lastIndexOf(' ') + 1)))
                .collect(joining()),
            form == 0
                ? "private void writeObject(ObjectOutputStream out) throws IOException { out.defaultWriteObject(); }"
                : "");
  }

  private URLClassLoader compile(Path folder, int first, int count, IntFunction<String> sources)
      throws Exception {
    Files.createDirectory(folder);
    Path api =
        Path.of(Keep.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    List<String> arguments =
        new ArrayList<>(List.of("-proc:none", "-parameters", "-cp", api.toString()));
    for (int seed = first; seed < first + count; seed++) {
      arguments.add(Files.writeString(folder.resolve("S" + seed + ".java"), sources.apply(seed))
          .toString());
    }
    assertThat(ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, arguments.toArray(String[]::new)))
        .isZero();
    return new URLClassLoader(new URL[] {folder.toUri().toURL()}, getClass().getClassLoader());
  }
}
