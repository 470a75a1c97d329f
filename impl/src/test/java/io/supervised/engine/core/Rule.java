package io.supervised.engine.core;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.ExpressionTree;
import com.sun.source.tree.IfTree;
import com.sun.source.tree.MemberSelectTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.Tree;
import com.sun.source.tree.Tree.Kind;
import com.sun.source.util.JavacTask;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreePathScanner;
import com.sun.source.util.Trees;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.tools.JavaCompiler;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;
import org.jspecify.annotations.Nullable;

/**
 * A rule of the protocol: the code in front of a comment like {@code // against late grants} at the end of a line. That is the
 * longest statement, call or condition that ends there, and of conditions joined by {@code &&}, {@code ||} or {@code ?} the last.
 *
 * @param start where the code begins in its file, and where it ends
 * @param parts the code without the rule, which is empty if nothing remains, and from 1 on the two sides of an operator, or a
 *     receiver and the arguments of its method
 */
record Rule(String against, Path file, int start, int end, List<String> parts) {

  private static final Pattern MARK = Pattern.compile("// against (.+)");
  private static final Pattern CLOSING = Pattern.compile("[\\s);,{]*");
  private static final Set<Kind> JOINING =
      Set.of(Kind.CONDITIONAL_AND, Kind.CONDITIONAL_OR, Kind.CONDITIONAL_EXPRESSION);

  /** All rules in the files below a folder, from the end of each file, so that replacing one does not shift the next. */
  static List<Rule> in(Path folder) throws IOException {
    List<Rule> rules = new ArrayList<>();
    JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    try (Stream<Path> files = Files.walk(folder);
        StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, null)) {
      List<Path> sources =
          files.filter(file -> file.toString().endsWith(".java")).toList();
      JavacTask task = (JavacTask) compiler.getTask(
          null,
          manager,
          null,
          List.of("-proc:none"),
          null,
          manager.getJavaFileObjectsFromPaths(sources));
      SourcePositions positions = Trees.instance(task).getSourcePositions();
      for (CompilationUnitTree unit : task.parse()) {
        Matcher mark = MARK.matcher(unit.getSourceFile().getCharContent(true));
        while (mark.find()) {
          rules.add(0, new Search(unit, positions, mark.group(1), mark.start()).run());
        }
      }
    }
    return rules;
  }

  /** The file with other code in the place of the rule, in which {@code $0}, {@code $1} and so on stand for its parts. */
  String replaceIn(String source, String code) {
    String result = code;
    for (int i = 0; i < parts.size(); i++) {
      result = result.replace("$" + i, parts.get(i));
    }
    return source.substring(0, start) + result + source.substring(end);
  }

  /** Finds the outermost tree that ends at a mark. */
  private static final class Search extends TreePathScanner<@Nullable Void, @Nullable Void> {

    private final CompilationUnitTree unit;
    private final SourcePositions positions;
    private final String source;
    private final String against;
    private final int mark;
    private @Nullable Rule found;

    Search(CompilationUnitTree unit, SourcePositions positions, String against, int mark)
        throws IOException {
      this.unit = unit;
      this.positions = positions;
      this.source = unit.getSourceFile().getCharContent(true).toString();
      this.against = against;
      this.mark = mark;
    }

    Rule run() {
      scan(unit, null);
      if (found == null) {
        throw new IllegalStateException("nothing ends where a rule is marked against " + against);
      }
      return found;
    }

    @Override
    public @Nullable Void scan(@Nullable Tree tree, @Nullable Void none) {
      if (tree == null || found != null) {
        return null;
      }
      if (tree != unit && endsAtMark(tree) && isWhole(tree, getCurrentPath().getLeaf())) {
        found = new Rule(
            against,
            Path.of(unit.getSourceFile().toUri()),
            (int) positions.getStartPosition(unit, tree),
            (int) positions.getEndPosition(unit, tree),
            parts(tree, getCurrentPath().getLeaf()));
        return null;
      }
      return super.scan(tree, null);
    }

    private boolean endsAtMark(Tree tree) {
      int end = (int) positions.getEndPosition(unit, tree);
      return end >= 0
          && end <= mark
          && CLOSING.matcher(source.substring(end, mark)).matches();
    }

    private static boolean isWhole(Tree tree, Tree parent) {
      return tree instanceof ExpressionStatementTree
          || (tree instanceof ExpressionTree
              && !(parent instanceof IfTree)
              && !JOINING.contains(tree.getKind()));
    }

    private List<String> parts(Tree tree, Tree parent) {
      List<String> parts = new ArrayList<>();
      if (tree instanceof BinaryTree binary) {
        parts.add(text(binary.getLeftOperand()));
        parts.add(text(binary.getRightOperand()));
      } else if (tree instanceof MethodInvocationTree call
          && call.getMethodSelect() instanceof MemberSelectTree method) {
        parts.add(text(method.getExpression()));
        call.getArguments().forEach(argument -> parts.add(text(argument)));
      }
      parts.add(
          0,
          switch (parent.getKind()) {
            case CONDITIONAL_AND -> "true";
            case CONDITIONAL_OR -> "false";
            default -> parts.isEmpty() ? "" : parts.get(0);
          });
      return parts;
    }

    private String text(Tree tree) {
      return source.substring(
          (int) positions.getStartPosition(unit, tree), (int) positions.getEndPosition(unit, tree));
    }
  }
}
