package io.supervised.engine.base.stub;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InsnList;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TryCatchBlockNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.BasicInterpreter;

/**
 * A {@code catch} or {@code finally} block, or the code that closes a resource after an exception.
 *
 * @param types the names of the classes that it catches; empty for a {@code finally} block
 * @param guarded the calls of its {@code try} block
 * @param calls those that the method makes only after this handler has caught an exception
 * @param beforeThrow those among them after which the handler always throws
 * @param beforeExit those among them after which it always throws or returns, and never rejoins the other code
 * @param first those among them that it makes before it tests any condition
 * @param endless whether only a success of its {@code try} block, or an exception of a call, ends the method after it
 */
public record ExceptionHandler(
    Set<String> types,
    List<Call> guarded,
    List<Call> calls,
    List<Call> beforeThrow,
    List<Call> beforeExit,
    List<Call> first,
    boolean endless) {

  /**
   * A call of a method.
   *
   * @param index as in its {@link MemberUse.Step}
   * @param position its bytecode index
   * @param target as {@link MethodCode#invoked} has it
   * @param discarded whether it has no result, or the next instruction drops that
   */
  public record Call(int index, int position, int line, String target, boolean discarded) {}

  /**
   * The calls of one method, and its handlers in the order in which they are tried.
   *
   * @param calls all of them
   */
  public record OfMethod(List<Call> calls, List<ExceptionHandler> handlers) {}

  /** Whether it names a class or one of its superclasses. */
  public boolean catches(Class<?> thrown) {
    return types.contains(thrown.getName())
        || (thrown != Throwable.class && catches(thrown.getSuperclass()));
  }

  /** The calls that it makes while an {@link Error} passes. */
  public List<Call> cleanUps() {
    if (types.isEmpty()) {
      return calls;
    }
    return catches(Error.class) ? beforeThrow : List.of();
  }

  /** The methods of a class that have handlers, by name and descriptor. */
  public static Map<String, OfMethod> allOf(Class<?> type) throws IOException {
    try {
      byte[] file = MethodCode.classFile(type);
      ClassNode parsed = new ClassNode();
      new ClassReader(file).accept(parsed, ClassReader.SKIP_DEBUG);
      Map<String, OfMethod> found = new HashMap<>();
      for (MethodNode method : parsed.methods) {
        if (!method.tryCatchBlocks.isEmpty()) {
          String signature = method.name + method.desc;
          Flow flow = new Flow(parsed.name, method);
          found.put(signature, flow.describe(new MethodCode(file, signature, 0)));
        }
      }
      return Map.copyOf(found);
    } catch (AnalyzerException | RuntimeException unknownFormat) {
      throw new IOException(unknownFormat);
    }
  }

  /** The jumps between the instructions of a method, by their indexes. */
  private static final class Flow {
    private final MethodNode method;
    private final InsnList code;
    private final Map<Integer, Set<Integer>> successors = new HashMap<>();

    Flow(String owner, MethodNode method) throws AnalyzerException {
      this.method = method;
      this.code = method.instructions;
      new Analyzer<>(new BasicInterpreter()) {
        @Override
        protected void newControlFlowEdge(int from, int to) {
          successors.computeIfAbsent(from, none -> new HashSet<>()).add(to);
        }
      }.analyze(owner, method);
    }

    /** The argument is the same method with its lines. */
    OfMethod describe(MethodCode withLines) {
      List<Call> calls = new ArrayList<>();
      var twins = withLines.instructions().iterator();
      for (AbstractInsnNode each : code) {
        if (each.getOpcode() >= 0 && twins.next() instanceof MethodInsnNode call) {
          calls.add(new Call(
              code.indexOf(each),
              withLines.positionOf(call),
              MethodCode.lineOf(call),
              MethodCode.invoked(call),
              call.desc.endsWith(")V") || each.getNext().getOpcode() == Opcodes.POP));
        }
      }
      Map<Integer, List<TryCatchBlockNode>> byStart = method.tryCatchBlocks.stream()
          .collect(Collectors.groupingBy(
              range -> code.indexOf(range.handler), LinkedHashMap::new, Collectors.toList()));
      List<ExceptionHandler> handlers = new ArrayList<>();
      byStart.forEach((start, ranges) -> handlers.add(handlerAt(start, ranges, calls)));
      return new OfMethod(calls, handlers);
    }

    private ExceptionHandler handlerAt(int start, List<TryCatchBlockNode> ranges, List<Call> all) {
      Set<Integer> outside = reachableFrom(0, at -> at != start, true);
      List<Call> own =
          select(all, reachableFrom(start, at -> !outside.contains(at), true)::contains);
      IntPredicate guarded = at -> ranges.stream().anyMatch(range -> covers(range, at));
      Set<Integer> unconditional = reachableFrom(
          start,
          at -> !outside.contains(at) && successors.getOrDefault(at, Set.of()).size() == 1,
          false);
      return new ExceptionHandler(
          ranges.stream()
              .flatMap(range -> Stream.ofNullable(range.type))
              .map(type -> type.replace('/', '.'))
              .collect(Collectors.toSet()),
          select(all, guarded),
          own,
          select(
              own,
              call -> reachableFrom(call, at -> true, false).stream()
                  .noneMatch(at -> outside.contains(at) || ResultFlow.returns(code.get(at)))),
          select(
              own,
              call -> reachableFrom(call, at -> true, false).stream().noneMatch(outside::contains)),
          select(own, unconditional::contains),
          reachableFrom(start, guarded.negate(), false).stream().allMatch(successors::containsKey));
    }

    private static List<Call> select(List<Call> calls, IntPredicate byIndex) {
      return calls.stream().filter(call -> byIndex.test(call.index)).toList();
    }

    private boolean covers(TryCatchBlockNode range, int at) {
      return code.indexOf(range.start) <= at && at < code.indexOf(range.end);
    }

    private Set<Integer> reachableFrom(int first, IntPredicate passable, boolean withExceptions) {
      Set<Integer> reached = new HashSet<>();
      for (Deque<Integer> open = new ArrayDeque<>(List.of(first)); !open.isEmpty(); ) {
        int at = open.pop();
        if (passable.test(at) && reached.add(at)) {
          open.addAll(successors.getOrDefault(at, Set.of()));
          method.tryCatchBlocks.stream()
              .filter(range -> withExceptions && covers(range, at))
              .forEach(range -> open.add(code.indexOf(range.handler)));
        }
      }
      return reached;
    }
  }
}
