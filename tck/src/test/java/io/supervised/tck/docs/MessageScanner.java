package io.supervised.tck.docs;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.source.tree.AssignmentTree;
import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.LiteralTree;
import com.sun.source.tree.MethodTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.JavacTask;
import com.sun.source.util.TreeScanner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * Finds message definitions: {@code @Message} methods and, in modules without JBoss Logging, strings that start with an id. It parses
 * sources because some modules are not on this class path.
 */
final class MessageScanner extends TreeScanner<@Nullable Void, @Nullable Void> {

  private static final Pattern INLINE = Pattern.compile("SUPV(\\d{5}): (.*)", Pattern.DOTALL);

  /** The kind is a log level, an exception class, or empty if the caller decides how to report the message. */
  record Definition(int id, String kind, String format) {}

  private final List<Definition> found = new ArrayList<>();

  private MessageScanner() {}

  static List<Definition> definitionsIn(List<Path> sources) throws IOException {
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (StandardJavaFileManager files = compiler.getStandardFileManager(null, null, UTF_8)) {
      JavacTask task = (JavacTask) compiler.getTask(
          null,
          files,
          null,
          List.of("-proc:none"),
          null,
          files.getJavaFileObjectsFromPaths(sources));
      MessageScanner scanner = new MessageScanner();
      scanner.scan(task.parse(), null);
      return scanner.found;
    }
  }

  @Override
  public @Nullable Void scan(@Nullable Tree tree, @Nullable Void unused) {
    if (tree instanceof MethodTree method) {
      member(method, "Message", "id")
          .map(Object::toString)
          .filter(id -> !id.endsWith("NONE") && !id.endsWith("INHERIT"))
          .ifPresent(id -> found.add(new Definition(
              Integer.parseInt(id),
              kind(method),
              format(member(method, "Message", "value").orElseThrow()))));
    } else if (tree instanceof ExpressionTree expression) {
      Matcher inline = INLINE.matcher(format(expression));
      if (inline.matches()) {
        found.add(new Definition(Integer.parseInt(inline.group(1)), "", inline.group(2)));
        return null;
      }
    }
    return super.scan(tree, null);
  }

  private static String kind(MethodTree method) {
    String type = method.getReturnType().toString();
    String kind = switch (type) {
      case "void" -> member(method, "LogMessage", "level").map(Object::toString).orElse("INFO");
      case "String" -> "";
      default -> type;
    };
    return kind.substring(kind.lastIndexOf('.') + 1);
  }

  private static Optional<ExpressionTree> member(
      MethodTree method, String annotation, String name) {
    return method.getModifiers().getAnnotations().stream()
        .filter(each -> each.getAnnotationType().toString().equals(annotation))
        .flatMap(each -> each.getArguments().stream())
        .filter(AssignmentTree.class::isInstance)
        .map(AssignmentTree.class::cast)
        .filter(member -> member.getVariable().toString().equals(name))
        .map(AssignmentTree::getExpression)
        .findFirst();
  }

  /** Joins a concatenation, with a placeholder for each operand that is not a literal. */
  private static String format(ExpressionTree expression) {
    if (expression instanceof BinaryTree sum && sum.getKind() == Tree.Kind.PLUS) {
      return format(sum.getLeftOperand()) + format(sum.getRightOperand());
    }
    return expression instanceof LiteralTree literal ? String.valueOf(literal.getValue()) : "%s";
  }
}
