package io.supervised.engine.base.stub;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;

/**
 * A {@code catch} or {@code finally} block. It is only as exact as the line numbers, so it serves for warnings.
 *
 * @param type the name of the class that it catches; that of {@link Throwable} for a {@code finally} block
 * @param guardedLines those of its {@code try} block
 * @param calls those that the method makes only after this handler has caught an exception
 */
public record ExceptionHandler(
    String method, String type, Set<Integer> guardedLines, List<Call> calls) {

  /**
   * A call, or the creation of a lambda.
   *
   * @param owner the name of the class that has the method; empty for a lambda
   * @param parameters the names of their classes; for a lambda, those of the values that it captures
   */
  public record Call(int line, String owner, String name, List<String> parameters) {}

  /** The handlers in the methods of a class. */
  public static List<ExceptionHandler> allOf(Class<?> type) throws IOException {
    try {
      byte[] file = MethodCode.classFile(type);
      ClassNode parsed = new ClassNode();
      new ClassReader(file).accept(parsed, ClassReader.SKIP_DEBUG);
      List<ExceptionHandler> found = new ArrayList<>();
      for (MethodNode method : parsed.methods) {
        if (!method.tryCatchBlocks.isEmpty()) {
          found.addAll(allOf(method.name, new MethodCode(file, method.name + method.desc, 0)));
        }
      }
      return List.copyOf(found);
    } catch (RuntimeException unknownFormat) {
      throw new IOException(unknownFormat);
    }
  }

  private static List<ExceptionHandler> allOf(String name, MethodCode method) {
    List<AbstractInsnNode> code = method.instructions();
    ControlFlow flow = new ControlFlow(code);
    List<Range> ranges =
        method.tryBlocks().stream().map(block -> Range.of(block, flow)).toList();
    List<ExceptionHandler> found = new ArrayList<>();
    for (Range range : ranges) {
      BitSet own = reachable(flow, ranges, -1);
      own.andNot(reachable(flow, ranges, range.handler));
      found.add(new ExceptionHandler(
          name,
          range.type,
          IntStream.range(range.start, range.end)
              .mapToObj(at -> MethodCode.lineOf(code.get(at)))
              .collect(Collectors.toUnmodifiableSet()),
          own.stream()
              .mapToObj(code::get)
              .flatMap(each -> callOf(each).stream())
              .toList()));
    }
    return found;
  }

  /** The instructions that the method can reach without passing a certain one. */
  private static BitSet reachable(ControlFlow flow, List<Range> ranges, int avoided) {
    BitSet reached = new BitSet();
    Deque<Integer> open = new ArrayDeque<>(List.of(0));
    while (!open.isEmpty()) {
      int at = open.pop();
      if (at != avoided && !reached.get(at)) {
        reached.set(at);
        open.addAll(flow.successorsOf(at));
        ranges.stream()
            .filter(range -> range.start <= at && at < range.end)
            .forEach(range -> open.add(range.handler));
      }
    }
    return reached;
  }

  private static List<Call> callOf(AbstractInsnNode instruction) {
    int line = MethodCode.lineOf(instruction);
    if (instruction instanceof MethodInsnNode call) {
      return List.of(
          new Call(line, call.owner.replace('/', '.'), call.name, parametersOf(call.desc)));
    }
    return instruction instanceof InvokeDynamicInsnNode lambda
        ? List.of(new Call(line, "", lambda.name, parametersOf(lambda.desc)))
        : List.of();
  }

  private static List<String> parametersOf(String descriptor) {
    return List.of(Type.getArgumentTypes(descriptor)).stream()
        .map(Type::getClassName)
        .toList();
  }

  private record Range(int start, int end, int handler, String type) {
    static Range of(TryCatchBlockNode block, ControlFlow flow) {
      return new Range(
          flow.indexOf(block.start),
          flow.indexOf(block.end),
          flow.indexOf(block.handler),
          block.type == null ? Throwable.class.getName() : block.type.replace('/', '.'));
    }
  }
}
