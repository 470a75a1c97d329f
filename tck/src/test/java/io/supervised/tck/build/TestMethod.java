package io.supervised.tck.build;

import com.sun.source.tree.AnnotationTree;
import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.ClassTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IdentifierTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.ModifiersTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import io.supervised.tck.docs.Sources;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/**
 * A test as its source declares it. Sources are read instead of classes, because a module that no build compiles must be found too.
 *
 * @param file relative to the root of the checkout, with slashes
 * @param annotations those of the method, of its enclosing classes and of their superclasses
 * @param discoverable whether Surefire and JUnit find it: the class is named {@code *Test}, and each inner one is {@code @Nested}
 */
record TestMethod(
    String file, String name, List<AnnotationTree> annotations, boolean discoverable) {

  static final Path ROOT = Path.of("..").toAbsolutePath().normalize();

  private static final Pattern TEST = Pattern.compile(
      "@(\\w+\\.)*(Test|ParameterizedTest|RepeatedTest|TestFactory|TestTemplate|ArchTest)\\b");

  static List<TestMethod> all() throws IOException {
    List<Path> sources = new ArrayList<>();
    for (Path source : Sources.all()) {
      if (TEST.matcher(Files.readString(source)).find()) {
        sources.add(source);
      }
    }
    return in(sources);
  }

  static List<TestMethod> in(List<Path> sources) throws IOException {
    List<TestMethod> tests = new ArrayList<>();
    for (CompilationUnitTree unit : parse(sources)) {
      URI source = unit.getSourceFile().toUri();
      for (ClassTree type : classesOf(unit)) {
        boolean named = type.getSimpleName().toString().endsWith("Test");
        collect(
            ROOT.toUri().relativize(source).getPath(),
            type,
            inheritedBy(type, Path.of(source)),
            named,
            tests);
      }
    }
    return tests;
  }

  /** Ignores syntax errors: the build reports them, and the templates of the archetype have some. */
  private static Iterable<? extends CompilationUnitTree> parse(List<Path> sources)
      throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager files =
        compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
      JavacTask task = (JavacTask) compiler.getTask(
          null,
          files,
          diagnostic -> {},
          List.of("-proc:none"),
          null,
          files.getJavaFileObjectsFromPaths(sources));
      return task.parse();
    }
  }

  private static List<ClassTree> classesOf(CompilationUnitTree unit) {
    return unit.getTypeDecls().stream()
        .filter(ClassTree.class::isInstance)
        .map(ClassTree.class::cast)
        .toList();
  }

  /** The annotations of the superclasses in the same folder. */
  private static List<AnnotationTree> inheritedBy(ClassTree type, Path source) throws IOException {
    if (type.getExtendsClause() instanceof IdentifierTree name) {
      Path file = source.resolveSibling(name + ".java");
      if (Files.exists(file)) {
        ClassTree parent = classesOf(parse(List.of(file)).iterator().next()).get(0);
        return join(inheritedBy(parent, file), parent.getModifiers());
      }
    }
    return List.of();
  }

  private static void collect(
      String file,
      ClassTree type,
      List<AnnotationTree> outer,
      boolean discoverable,
      List<TestMethod> tests) {
    List<AnnotationTree> inherited = join(outer, type.getModifiers());
    for (Tree member : type.getMembers()) {
      if (member instanceof ClassTree inner) {
        boolean nested =
            inner.getModifiers().getAnnotations().stream().anyMatch(each -> is(each, "Nested"));
        collect(file, inner, inherited, discoverable && nested, tests);
      } else if (member instanceof MethodTree method
          && TEST.matcher(method.getModifiers().toString()).find()) {
        tests.add(new TestMethod(
            file,
            method.getName().toString(),
            join(inherited, method.getModifiers()),
            discoverable));
      }
    }
  }

  private static List<AnnotationTree> join(List<AnnotationTree> outer, ModifiersTree own) {
    return Stream.<AnnotationTree>concat(outer.stream(), own.getAnnotations().stream())
        .toList();
  }

  private static boolean is(AnnotationTree annotation, String type) {
    return ("." + annotation.getAnnotationType()).endsWith("." + type);
  }

  Stream<AnnotationTree> annotated(String type) {
    return annotations.stream().filter(each -> is(each, type));
  }

  /** The text of an annotation's element, which must be a literal. */
  static String element(AnnotationTree annotation, String name) {
    for (ExpressionTree argument : annotation.getArguments()) {
      String element =
          argument instanceof AssignmentTree named ? named.getVariable().toString() : "value";
      ExpressionTree value =
          argument instanceof AssignmentTree named ? named.getExpression() : argument;
      if (element.equals(name) && value instanceof LiteralTree literal) {
        return literal.getValue().toString();
      }
    }
    throw new AssertionError("Write the element '" + name + "' of " + annotation + " as a literal");
  }

  Set<String> tags() {
    return annotated("Tag").map(tag -> element(tag, "value")).collect(Collectors.toSet());
  }

  Stream<String> guarantees() {
    return Stream.concat(
        tags().stream().filter(tag -> tag.startsWith("proves:")).map(tag -> tag.split(":", 2)[1]),
        annotated("Proves").map(proves -> element(proves, "value").split(":", 2)[0]));
  }

  String module() {
    return file.substring(0, file.indexOf("/src/"));
  }

  @Override
  public String toString() {
    return file + ": " + name;
  }
}
