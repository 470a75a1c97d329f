package io.supervised.engine.child.state;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * A random state type in two releases, 0 and 1, as source code. Values are functions of a seed, so each release can build, from new
 * objects, its view of the same logical value after any number of edits.
 */
final class GeneratedSchema {
  /** The type in each release, then an expression of {@code $} in each. */
  private static final List<List<String>> LEAVES = List.of(
      List.of("Integer", "Long", "(int) $", "(long) (int) $"),
      List.of("Short", "Double", "(short) $", "(double) (short) $"),
      List.of("Float", "Double", "$ / 7f", "(double) ($ / 7f)"),
      List.of("Long", "BigDecimal", "$", "BigDecimal.valueOf($)"),
      List.of("String", "String", "\"t\" + (char) $", "\"t\" + (char) $"),
      List.of("Instant", "Instant", "Instant.ofEpochMilli($)", "Instant.ofEpochMilli($)"),
      List.of(
          "Step0", "Step1", "Step0.values()[(int) $ & 1]", "Step1.values()[1 - ((int) $ & 1)]"));

  static final String HEADER = """
      import io.supervised.*; import java.math.*; import java.time.*; import java.util.*; import java.util.function.*;
      enum Step0 { NEW, HELD }
      enum Step1 { @FormerNames("HELD") PAUSED, NEW, RETURNED }
      class Values {
        static long mix(long seed, long salt) { return new SplittableRandom(seed * 31 + salt).nextLong(); }
        static List<Long> seeds(long seed, int edit) {
          List<Long> seeds = new ArrayList<>();
          for (int i = 0; i < (seed & 3); i++) seeds.add(mix(seed, i));
          Collections.rotate(seeds, edit);
          return seeds;
        }
      }
      """;

  private final Random random;
  private final List<StringBuilder> members = List.of(new StringBuilder(), new StringBuilder());
  private int names;

  /** A type in both releases, and the method {@code (long s, int e)} that builds its value for a seed and an edit. */
  private record Generated(List<String> types, String factory) {}

  private record Member(String annotation, String type, String name, String value) {}

  GeneratedSchema(long seed) {
    random = new Random(seed);
  }

  /** The beans {@code name_0} and {@code name_1}, which set their state as a {@code BiConsumer} and return it as a {@code Supplier}. */
  String source(String name) {
    Generated root = object(3);
    StringBuilder source = new StringBuilder();
    for (int release = 0; release < 2; release++) {
      source.append("""
          class %s_%d extends Values implements BiConsumer<Long, Integer>, Supplier<Object> {
            @Keep %s state;
            public void accept(Long s, Integer e) { state = %s(s, e); }
            public Object get() { return state; }
          %s}
          """.formatted(
              name, release, root.types().get(release), root.factory(), members.get(release)));
    }
    return source.toString();
  }

  private Generated any(int depth) {
    return switch (depth <= 0 ? 0 : random.nextInt(7)) {
      case 1, 2 -> object(depth - 1);
      case 3 ->
        container(
            object(depth - 1),
            "List<#>",
            "var c = new ArrayList<#>(); for (long k : seeds(s, e)) c.add($(k, e)); return c;");
      case 4 ->
        container(
            any(depth - 1),
            "Map<Long, #>",
            "var c = new TreeMap<Long, #>(); for (long k : seeds(s, e)) c.put(k, $(k, e)); return c;");
      case 5 ->
        container(
            object(depth - 1),
            "Optional<#>",
            "return s % 4 == 0 ? Optional.empty() : Optional.of($(s, e));");
      default -> {
        List<String> leaf = LEAVES.get(random.nextInt(LEAVES.size()));
        yield define(
            leaf::get,
            release -> "if (s % 9 == 0) return null; return "
                + leaf.get(2 + release).replace("$", "mix(s, e)") + ";");
      }
    };
  }

  private Generated container(Generated element, String type, String body) {
    return define(
        release -> type.replace("#", element.types().get(release)),
        release -> body.replace("#", element.types().get(release)).replace("$", element.factory()));
  }

  /** Each field is kept, renamed, added or removed. An edit changes only what both releases know. */
  private Generated object(int depth) {
    Member id = new Member("", "long", "id", "s");
    List<List<Member>> fields = List.of(new ArrayList<>(List.of(id)), new ArrayList<>(List.of(id)));
    List<String> removed = new ArrayList<>();
    for (int field = 2 + random.nextInt(3); field > 0; field--) {
      Generated type = any(depth);
      int change = random.nextInt(5);
      if (change == 1) {
        removed.add("\"f" + field + "\"");
      }
      for (int release = 0; release < 2; release++) {
        boolean renamed = change == 2 && release == 1;
        if (change != release) {
          fields
              .get(release)
              .add(new Member(
                  renamed ? "@FormerNames(\"f" + field + "\") " : "",
                  type.types().get(release),
                  (renamed ? "g" : "f") + field,
                  type.factory() + "(mix(s, " + field + "), " + (change < 2 ? "0" : "e") + ")"));
        }
      }
    }
    Collections.shuffle(fields.get(1), random);
    String name = "T" + names++;
    List<String> types = List.of(name, random.nextBoolean() ? name : name + "Renamed");
    members.get(1).append("@Removed({" + String.join(", ", removed) + "}) ");
    for (int release = 0; release < 2; release++) {
      members.get(release).append(declaration(types.get(release), fields.get(release)));
    }
    return define(
        types::get,
        release -> "return new " + types.get(release) + "("
            + join(fields.get(release), Member::value, ", ") + ");");
  }

  private String declaration(String type, List<Member> fields) {
    Function<Member, String> declared =
        field -> field.annotation() + field.type() + " " + field.name();
    return random.nextBoolean()
        ? "record " + type + "(" + join(fields, declared, ", ") + ") {}\n"
        : "static class %s { %s; %s(%s) { %s; } }%n"
            .formatted(
                type,
                join(fields, declared, "; "),
                type,
                join(fields, field -> field.type() + " " + field.name(), ", "),
                join(fields, field -> "this." + field.name() + " = " + field.name(), "; "));
  }

  private static String join(List<Member> fields, Function<Member, String> text, String separator) {
    return fields.stream().map(text).collect(Collectors.joining(separator));
  }

  private Generated define(Function<Integer, String> type, Function<Integer, String> body) {
    String factory = "make" + names++;
    for (int release = 0; release < 2; release++) {
      members
          .get(release)
          .append("static %s %s(long s, int e) { %s }%n"
              .formatted(type.apply(release), factory, body.apply(release)));
    }
    return new Generated(List.of(type.apply(0), type.apply(1)), factory);
  }
}
