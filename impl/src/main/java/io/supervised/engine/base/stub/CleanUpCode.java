package io.supervised.engine.base.stub;

import java.io.IOException;
import java.lang.StackWalker.StackFrame;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.VarInsnNode;

/**
 * The code of one class that runs while an {@link Error} passes: its {@code finally} blocks, the {@code close()} of its
 * resources, and the handlers that catch an error to throw it again. Immutable.
 */
public final class CleanUpCode {

  private static final Set<String> ERRORS = Set.of("java/lang/Throwable", "java/lang/Error");
  private static final String ADD_SUPPRESSED =
      "java/lang/Throwable.addSuppressed(Ljava/lang/Throwable;)V";

  private record Line(String method, int number) {}

  private record Call(Line line, int position) {}

  /** Whether a point of the code is a clean-up. */
  public enum Verdict {
    NO,
    /** Only its line is known, which has a clean-up and another call. */
    MAYBE,
    YES
  }

  private final Set<Line> cleanUpLines = new HashSet<>();
  private final Set<Line> otherLines = new HashSet<>();
  private final Map<Call, Verdict> calls = new HashMap<>();

  private CleanUpCode() {}

  public static CleanUpCode of(Class<?> type) throws IOException {
    try {
      byte[] file = MethodCode.classFile(type);
      ClassNode parsed = new ClassNode();
      new ClassReader(file).accept(parsed, ClassReader.SKIP_DEBUG);
      CleanUpCode found = new CleanUpCode();
      parsed.methods.stream()
          .filter(method -> !method.tryCatchBlocks.isEmpty())
          .forEach(
              method -> found.add(method.name, new MethodCode(file, method.name + method.desc, 0)));
      return found;
    } catch (RuntimeException unknownFormat) {
      throw new IOException(unknownFormat);
    }
  }

  /** The line decides unless the position is known, because a coverage tool shifts the positions. */
  public Verdict at(StackFrame frame) {
    if (cleanUpLines.isEmpty()) {
      return Verdict.NO; // the line of a frame is costly
    }
    Line line = new Line(frame.getMethodName(), frame.getLineNumber());
    return calls.getOrDefault(new Call(line, frame.getByteCodeIndex()), at(line));
  }

  public Verdict at(StackTraceElement frame) {
    return at(new Line(frame.getMethodName(), frame.getLineNumber()));
  }

  private Verdict at(Line line) {
    if (!cleanUpLines.contains(line)) {
      return Verdict.NO;
    }
    return otherLines.contains(line) ? Verdict.MAYBE : Verdict.YES;
  }

  private void add(String name, MethodCode method) {
    List<AbstractInsnNode> code = method.instructions();
    Set<AbstractInsnNode> found = new HashSet<>();
    method.tryBlocks().stream()
        .filter(range -> range.type == null || ERRORS.contains(range.type))
        .collect(Collectors.groupingBy(range -> range.handler))
        .values()
        .forEach(ranges -> found.addAll(new Handler(code, ranges).cleanUp()));
    // Compilers arrange the handlers of a resource differently, but all of them suppress its
    // exception.
    boolean hasResources = namesOf(code).contains(ADD_SUPPRESSED);
    for (AbstractInsnNode each : code) {
      Line line = new Line(name, MethodCode.lineOf(each));
      boolean cleanUp =
          found.contains(each) || (hasResources && MethodCode.invoked(each).endsWith(".close()V"));
      if (cleanUp) {
        cleanUpLines.add(line);
      } else if (isCall(each)) {
        otherLines.add(line);
      }
      if (isCall(each)) {
        calls.put(new Call(line, method.positionOf(each)), cleanUp ? Verdict.YES : Verdict.NO);
      }
    }
  }

  private static boolean isCall(AbstractInsnNode instruction) {
    return instruction.getType() == AbstractInsnNode.METHOD_INSN;
  }

  private static List<String> namesOf(List<AbstractInsnNode> code) {
    return code.stream().filter(CleanUpCode::isCall).map(MethodCode::invoked).toList();
  }

  /** One exception handler, with the ranges of the code that it protects. */
  private record Handler(List<AbstractInsnNode> code, List<TryCatchBlockNode> ranges) {

    /** A compiler writes a {@code finally} block once as a handler, and once at each exit of its {@code try}. */
    List<AbstractInsnNode> cleanUp() {
      int start = indexOf(ranges.get(0).handler);
      int end = rethrowAfter(start);
      if (ranges.get(0).type != null) {
        return end < 0 || escapes(start, end) ? List.of() : code.subList(start + 1, end);
      }
      List<AbstractInsnNode> found =
          new ArrayList<>(code.subList(start + 1, end < 0 ? abruptEndAfter(start) : end));
      List<String> calls = namesOf(found);
      for (int exit : exits()) {
        List<AbstractInsnNode> copy = code.stream()
            .skip(exit)
            .filter(CleanUpCode::isCall)
            .limit(calls.size())
            .toList();
        if (namesOf(copy).equals(calls)) {
          found.addAll(copy);
        }
      }
      return found;
    }

    /** Where the handler loads its exception to throw it; negative if it does not. */
    private int rethrowAfter(int start) {
      if (code.get(start) instanceof VarInsnNode caught && caught.getOpcode() == Opcodes.ASTORE) {
        for (int at = start + 1; at < code.size() - 1; at++) {
          if (code.get(at) instanceof VarInsnNode use && use.var == caught.var) {
            if (use.getOpcode() != Opcodes.ALOAD) {
              break; // another variable has its slot
            } else if (code.get(at + 1).getOpcode() == Opcodes.ATHROW) {
              return at;
            }
          }
        }
      }
      return -1;
    }

    /** The end of a block that returns, throws or jumps: the first instruction that it does not reach. */
    private int abruptEndAfter(int start) {
      Set<Integer> reached = new HashSet<>(Set.of(start));
      int at = start;
      while (reached.contains(at)) {
        reached.addAll(successorsOf(at++));
      }
      return at;
    }

    private boolean escapes(int start, int end) {
      return Stream.iterate(start, at -> at < end, at -> at + 1)
          .anyMatch(at -> returns(at)
              || successorsOf(at).stream().anyMatch(next -> next < start || next > end));
    }

    private Set<Integer> exits() {
      Set<Integer> inside = new HashSet<>();
      for (TryCatchBlockNode range : ranges) {
        for (int at = indexOf(range.start), end = indexOf(range.end); at < end; at++) {
          inside.add(at);
        }
      }
      return inside.stream()
          .flatMap(at -> successorsOf(at).stream())
          .filter(next -> !inside.contains(next))
          .map(next ->
              code.get(next).getOpcode() == Opcodes.GOTO ? successorsOf(next).get(0) : next)
          .collect(Collectors.toSet());
    }

    private List<Integer> successorsOf(int at) {
      AbstractInsnNode instruction = code.get(at);
      if (instruction instanceof JumpInsnNode jump) {
        return jump.getOpcode() == Opcodes.GOTO
            ? List.of(indexOf(jump.label))
            : List.of(at + 1, indexOf(jump.label));
      } else if (instruction instanceof TableSwitchInsnNode table) {
        return targets(table.labels, table.dflt);
      } else if (instruction instanceof LookupSwitchInsnNode lookup) {
        return targets(lookup.labels, lookup.dflt);
      }
      return returns(at) || instruction.getOpcode() == Opcodes.ATHROW ? List.of() : List.of(at + 1);
    }

    private boolean returns(int at) {
      return code.get(at).getOpcode() >= Opcodes.IRETURN
          && code.get(at).getOpcode() <= Opcodes.RETURN;
    }

    private List<Integer> targets(List<LabelNode> cases, LabelNode otherwise) {
      return Stream.concat(cases.stream(), Stream.of(otherwise))
          .map(this::indexOf)
          .toList();
    }

    private int indexOf(LabelNode label) {
      AbstractInsnNode next = label;
      while (next != null && next.getOpcode() < 0) {
        next = next.getNext();
      }
      return next == null ? code.size() : code.indexOf(next);
    }
  }
}
