package io.supervised.cdi.values;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Keep;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import javax.tools.ToolProvider;

/**
 * Random classes and records in two releases, as source code. The second release renames, adds, removes and shadows fields, and changes
 * which classes are serializable. A field {@code fN} of the first release is {@code renamedN} if it was renamed.
 */
final class GeneratedClasses {

  static final int COUNT = 8;

  private static final List<String> TYPES = List.of(
      "int",
      "long",
      "double",
      "char",
      "boolean",
      "String",
      "Long",
      "BigDecimal",
      "Instant",
      "Object",
      "Object",
      "List<Object>",
      "Set<Object>",
      "Map<Object, Object>",
      "Optional<Object>",
      "Object[]",
      "long[]",
      "Cell<Long>",
      "Cell<Object>");

  private static final String COMMON = """
      package generated.s%d;
      import io.supervised.*; import java.io.*; import java.math.*; import java.time.*; import java.util.*;
      class Cell<T> { T value; }
      record Line(String plan, %s) {}
      record Group(List<Object> members) {}
      class Opaque implements Serializable {
        Object content;
        private void writeObject(ObjectOutputStream out) throws IOException { out.defaultWriteObject(); }
      }
      """;

  private final int seed;
  private final Random random;
  private final List<StringBuilder> sources;
  private final List<Integer> extensible = new ArrayList<>();

  GeneratedClasses(int seed) {
    this.seed = seed;
    this.random = new Random(seed * 0x9E3779B97F4A7C15L);
    this.sources = List.of(
        new StringBuilder(COMMON.formatted(seed, "int f0")),
        new StringBuilder(COMMON.formatted(seed, "@FormerNames(\"f0\") int renamed0")));
    for (int type = 0; type < COUNT; type++) {
      if (random.nextInt(4) == 0) {
        addRecord(type);
      } else {
        addClass(type);
      }
    }
  }

  /** Compiles one release of some schemas into a folder. */
  static void compile(List<GeneratedClasses> schemas, int release, Path folder)
      throws IOException, URISyntaxException {
    Path api =
        Path.of(Keep.class.getProtectionDomain().getCodeSource().getLocation().toURI());
    List<String> arguments = new ArrayList<>(List.of(
        "-proc:none",
        "-nowarn",
        "-cp",
        api.toString(),
        "-d",
        Files.createDirectories(folder).toString()));
    for (GeneratedClasses schema : schemas) {
      arguments.add(Files.writeString(
              folder.resolve("Schema" + schema.seed + ".java"), schema.sources.get(release))
          .toString());
    }
    assertThat(ToolProvider.getSystemJavaCompiler()
            .run(null, null, null, arguments.toArray(String[]::new)))
        .isZero();
  }

  private void addRecord(int type) {
    List<List<String>> fields = fields(false);
    String serializable = random.nextBoolean() ? " implements Serializable" : "";
    for (int release = 0; release < 2; release++) {
      sources
          .get(release)
          .append(removals(fields, release))
          .append("record T%d(long id%s)%s { %s }%n"
              .formatted(
                  type,
                  fields.get(release).stream().map(field -> ", " + field).collect(joining()),
                  serializable,
                  equality(type)));
    }
  }

  private void addClass(int type) {
    boolean root = extensible.isEmpty() || random.nextInt(3) == 0;
    String parent = root ? "" : " extends T" + extensible.get(random.nextInt(extensible.size()));
    List<List<String>> fields = fields(true);
    boolean defaultConstructor = random.nextBoolean();
    String members = (root ? "long id; " + (random.nextBoolean() ? equality(type) : "") : "")
        + (defaultConstructor
            ? "T%d() { this(0); } transient List<String> cache%d = new ArrayList<>();"
                .formatted(type, type)
            : "");
    for (int release = 0; release < 2; release++) {
      sources
          .get(release)
          .append(removals(fields, release))
          .append("class T%d%s%s { %s %s T%d(int unused) { %s %s } }%n"
              .formatted(
                  type,
                  parent,
                  random.nextBoolean() ? " implements Serializable" : "",
                  members,
                  fields.get(release).stream().map(field -> field + ";").collect(joining()),
                  type,
                  root ? "" : "super(unused);",
                  fields.get(release).stream()
                      .filter(field -> field.contains("final "))
                      .map(field -> field.substring(field.lastIndexOf(' ')) + " = null;")
                      .collect(joining())));
    }
    extensible.add(type);
  }

  private static String removals(List<List<String>> fields, int release) {
    return release == 0
        ? ""
        : fields.get(0).stream()
            .filter(field -> field.startsWith("String removed"))
            .map(field -> '"' + field.substring("String ".length()) + '"')
            .collect(joining(", ", "@io.supervised.Removed({", "}) "));
  }

  private static String equality(int type) {
    return "public int hashCode() { return (int) id; } public boolean equals(Object o) { return o instanceof T%d t && t.id == id; }"
        .formatted(type);
  }

  /** All classes take their names from the same few, so that subclasses shadow fields. */
  private List<List<String>> fields(boolean mayBeFinal) {
    List<List<String>> fields = List.of(new ArrayList<>(), new ArrayList<>());
    for (int number = 0; number < 5; number++) {
      String type = TYPES.get(random.nextInt(TYPES.size()));
      String declared = (mayBeFinal && Character.isUpperCase(type.charAt(0)) && random.nextBoolean()
              ? "final "
              : "")
          + type;
      switch (random.nextInt(8)) {
        case 0, 1, 2 -> {
          fields.get(0).add(declared + " f" + number);
          fields.get(1).add(declared + " f" + number);
        }
        case 3 -> {
          fields.get(0).add(declared + " f" + number);
          fields.get(1).add("@FormerNames(\"f" + number + "\") " + declared + " renamed" + number);
        }
        case 4 -> fields.get(0).add("String removed" + number);
        case 5 -> fields.get(1).add("String added" + number);
        default -> {}
      }
    }
    Collections.shuffle(fields.get(1), random);
    return fields;
  }
}
