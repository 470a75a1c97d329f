package io.supervised.engine.base.stub;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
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
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.MethodInsnNode;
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

  /** The handlers are the types that its method catches around it, within and outside a clean-up. */
  private record Call(
      int position,
      String callee,
      boolean cleanUp,
      Set<String> innerHandlers,
      Set<String> outerHandlers) {}

  /**
   * A point of the code.
   *
   * @param position of its instruction; negative if unknown
   * @param callee the name of the method that it calls, or of the class that it constructs
   */
  public record Point(String method, int line, int position, String callee) {}

  /** Where a method catches an exception. */
  public enum Caught {
    NOWHERE,
    OUTSIDE_CLEAN_UP,
    IN_CLEAN_UP
  }

  /** Whether a point of the code is a clean-up. */
  public enum Verdict {
    NO,
    /** Its line has a clean-up and another call, and the point could be either. */
    MAYBE,
    YES
  }

  private final Set<Line> cleanUpLines = new HashSet<>();
  private final Map<Line, List<Call>> calls = new HashMap<>();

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

  public boolean hasHandlers() {
    return !calls.isEmpty();
  }

  public Verdict at(Point point) {
    if (!cleanUpLines.contains(new Line(point.method, point.line))) {
      return Verdict.NO;
    }
    List<Call> candidates = candidatesFor(point);
    if (candidates.stream().allMatch(Call::cleanUp)) {
      return Verdict.YES;
    }
    return candidates.stream()
            .allMatch(call -> !call.cleanUp
                && (call.position == point.position || call.callee.equals(point.callee)))
        ? Verdict.NO
        : Verdict.MAYBE;
  }

  /** Handlers that are clean-ups themselves do not count. */
  public Caught caughtAt(Point point, Class<? extends Throwable> thrown) {
    Set<String> types = new HashSet<>();
    for (Class<?> type = thrown; type != null; type = type.getSuperclass()) {
      types.add(type.getName().replace('.', '/'));
    }
    List<Call> candidates = candidatesFor(point);
    if (candidates.stream().anyMatch(call -> !Collections.disjoint(call.innerHandlers, types))) {
      return Caught.IN_CLEAN_UP;
    }
    return candidates.stream().anyMatch(call -> !Collections.disjoint(call.outerHandlers, types))
        ? Caught.OUTSIDE_CLEAN_UP
        : Caught.NOWHERE;
  }

  /** A coverage tool shifts the positions, and a lambda has another name than the method that is called. */
  private List<Call> candidatesFor(Point point) {
    List<Call> ofLine = calls.getOrDefault(new Line(point.method, point.line), List.of());
    List<Call> placed =
        ofLine.stream().filter(call -> call.position == point.position).toList();
    if (!placed.isEmpty()) {
      return placed;
    }
    List<Call> named =
        ofLine.stream().filter(call -> call.callee.equals(point.callee)).toList();
    return named.isEmpty() ? ofLine : named;
  }

  private void add(String name, MethodCode method) {
    List<AbstractInsnNode> code = method.instructions();
    Set<AbstractInsnNode> found = new HashSet<>();
    List<Handler> catching = new ArrayList<>();
    Collection<List<TryCatchBlockNode>> handlers = method.tryBlocks().stream()
        .collect(Collectors.groupingBy(range -> range.handler))
        .values();
    for (List<TryCatchBlockNode> ranges : handlers) {
      List<TryCatchBlockNode> ofErrors = ranges.stream()
          .filter(range -> range.type == null || ERRORS.contains(range.type))
          .toList();
      List<AbstractInsnNode> cleanUp =
          ofErrors.isEmpty() ? List.of() : new Handler(code, ofErrors).cleanUp();
      found.addAll(cleanUp);
      if (cleanUp.isEmpty() && ranges.get(0).type != null) {
        catching.add(new Handler(code, ranges));
      }
    }
    // Compilers arrange the handlers of a resource differently, but all of them suppress its
    // exception.
    if (namesOf(code).contains(ADD_SUPPRESSED)) {
      found.addAll(closingsOfResources(code, found));
    }
    Map<AbstractInsnNode, Set<String>> inner = new HashMap<>();
    Map<AbstractInsnNode, Set<String>> outer = new HashMap<>();
    for (Handler handler : catching) {
      List<AbstractInsnNode> guarded =
          handler.inside().stream().map(code::get).filter(CleanUpCode::isCall).toList();
      Map<AbstractInsnNode, Set<String>> types = found.containsAll(guarded) ? inner : outer;
      guarded.forEach(call -> handler.ranges.forEach(
          range -> types.computeIfAbsent(call, first -> new HashSet<>()).add(range.type)));
    }
    for (AbstractInsnNode each : code) {
      Line line = new Line(name, MethodCode.lineOf(each));
      if (found.contains(each)) {
        cleanUpLines.add(line);
      }
      if (each instanceof MethodInsnNode call) {
        calls
            .computeIfAbsent(line, first -> new ArrayList<>())
            .add(new Call(
                method.positionOf(call),
                call.name.equals("<init>") ? call.owner.replace('/', '.') : call.name,
                found.contains(call),
                inner.getOrDefault(call, Set.of()),
                outer.getOrDefault(call, Set.of())));
      }
    }
  }

  /** A resource is a variable that a clean-up closes. The {@code close()} of any other object is an ordinary call. */
  private static List<AbstractInsnNode> closingsOfResources(
      List<AbstractInsnNode> code, Set<AbstractInsnNode> cleanUps) {
    return code.stream()
        .filter(each -> MethodCode.invoked(each).endsWith(".close()V"))
        .collect(Collectors.groupingBy(close -> receiverOf(code, code.indexOf(close))))
        .values()
        .stream()
        .filter(closings -> !Collections.disjoint(closings, cleanUps)
            || endsEmptyTry(code, code.indexOf(closings.get(0))))
        .flatMap(List::stream)
        .toList();
  }

  /** Such a resource has no handler. The compiler assigns it, and closes it at once unless it is null. */
  private static boolean endsEmptyTry(List<AbstractInsnNode> code, int close) {
    return close >= 4
        && code.get(close - 2).getOpcode() == Opcodes.IFNULL
        && code.get(close - 4).equals(receiverOf(code, close));
  }

  /** Identifies the receiver of a call without arguments. Variables share slots, so the last assignment stands for one. */
  private static Object receiverOf(List<AbstractInsnNode> code, int call) {
    AbstractInsnNode source = code.get(call - 1);
    if (source.getOpcode() == Opcodes.CHECKCAST) {
      return receiverOf(code, call - 1);
    } else if (source instanceof FieldInsnNode field) {
      return field.owner + "." + field.name;
    } else if (source instanceof VarInsnNode load) {
      for (int at = call - 2; at >= 0; at--) {
        if (code.get(at) instanceof VarInsnNode store
            && store.getOpcode() == Opcodes.ASTORE
            && store.var == load.var) {
          return store;
        }
      }
      return load.var;
    }
    return source;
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
      // The Eclipse compiler enters a leading loop at its condition, which follows its body.
      int loopBody = end > 0 && code.get(start + 1).getOpcode() == Opcodes.GOTO
          ? successorsOf(start + 1).get(0) - start - 2
          : 0;
      for (int exit : exits()) {
        List<AbstractInsnNode> copy = code.stream()
            .skip(Math.max(0, exit - loopBody))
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
      // The Eclipse compiler lets such a block run into the condition of the loop that it
      // continues.
      boolean shared = code.get(start).getOpcode() == Opcodes.POP;
      while (reached.contains(at)
          && !(shared && successorsOf(at).size() == 2 && successorsOf(at).get(1) < start)) {
        reached.addAll(successorsOf(at++));
      }
      return at;
    }

    private boolean escapes(int start, int end) {
      return Stream.iterate(start, at -> at < end, at -> at + 1)
          .anyMatch(at -> new ControlFlow(code).returns(at)
              || successorsOf(at).stream().anyMatch(next -> next < start || next > end));
    }

    Set<Integer> inside() {
      Set<Integer> inside = new HashSet<>();
      for (TryCatchBlockNode range : ranges) {
        for (int at = indexOf(range.start), end = indexOf(range.end); at < end; at++) {
          inside.add(at);
        }
      }
      return inside;
    }

    private Set<Integer> exits() {
      Set<Integer> inside = inside();
      return inside.stream()
          .flatMap(at -> successorsOf(at).stream())
          .filter(next -> !inside.contains(next))
          .map(next ->
              code.get(next).getOpcode() == Opcodes.GOTO ? successorsOf(next).get(0) : next)
          .collect(Collectors.toSet());
    }

    private List<Integer> successorsOf(int at) {
      return new ControlFlow(code).successorsOf(at);
    }

    private int indexOf(LabelNode label) {
      return new ControlFlow(code).indexOf(label);
    }
  }
}
