package io.supervised.engine.base.stub;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/**
 * Finds a future whose outcome nothing can learn, in a function, its lambdas and the methods of its class that it calls.
 * A future counts as used once it is stored, passed on, returned or asked for its result. Not thread-safe.
 */
public final class DiscardedFutures {

  private static final Set<String> FUTURES = Set.of(
      "java.util.concurrent.Future",
      "java.util.concurrent.CompletionStage",
      "java.util.concurrent.Flow$Publisher",
      "org.reactivestreams.Publisher",
      "io.smallrye.mutiny.Uni");

  /** The calls by which code waits for a callback or a task without its future. */
  private static final String WAIT =
      "java/util/concurrent/.*\\.(await|take|poll|\\w*[aA]cquire\\w*|complete|completeExceptionally|cancel)\\(.*"
          + "|java/util/concurrent/\\w*Future\\w*\\.<init>.*";

  private static final String TAKES_CALLBACK =
      ".*(Runnable|Callable|Supplier|Consumer|Callback|Listener|Handler);.*\\).*";

  /** The methods of a stream or a collection that do not look at its elements, and the collectors that do not. */
  private static final String IGNORES_ELEMENTS =
      "java/util/[\\w/]*\\.(toList|toSet|toArray|count|size|isEmpty)\\(\\).*";

  /**
   * A call whose future is discarded.
   *
   * @param called the name of the method that returns the future
   * @param place the statement
   */
  public record Finding(String called, StackTraceElement place) {}

  /** A finding, the internal name of the called class if it is known, and whether a callback can report the outcome. */
  private record Candidate(Finding finding, String owner, boolean notifies) {}

  private final Class<?> type;
  private final ClassNode file = new ClassNode();
  private final Set<MethodNode> visited = new HashSet<>();
  private final Set<String> invoked = new HashSet<>();
  private final List<Candidate> candidates = new ArrayList<>();

  private DiscardedFutures(Class<?> type, byte[] bytes) {
    this.type = type;
    new ClassReader(bytes).accept(file, 0);
  }

  /** Searches the methods of a class that have this name. */
  public static List<Finding> inMethods(Class<?> type, String name) throws IOException {
    try {
      DiscardedFutures search = new DiscardedFutures(type, MethodCode.classFile(type));
      search.file.methods.stream().filter(each -> each.name.equals(name)).forEach(search::visit);
      return search.findings();
    } catch (RuntimeException unknownFormat) {
      throw new IOException(unknownFormat);
    }
  }

  /** Searches the function that an instruction of a method creates. */
  static List<Finding> inFunction(
      Class<?> type, byte[] bytes, String method, InvokeDynamicInsnNode function) {
    DiscardedFutures search = new DiscardedFutures(type, bytes);
    search.visitFunction(method, function);
    return search.findings();
  }

  private List<Finding> findings() {
    boolean waits = invoked.stream().anyMatch(call -> call.matches(WAIT));
    return candidates.stream()
        .filter(each -> !(waits && each.notifies))
        // A producer of messages can wait for all that it has sent.
        .filter(each -> Stream.of(".flush()V", ".commitTransaction()V")
            .noneMatch(wait -> invoked.stream().anyMatch(call -> call.endsWith(each.owner + wait))))
        .map(Candidate::finding)
        .toList();
  }

  private void visitFunction(String in, AbstractInsnNode at) {
    Handle body = MethodCode.lambdaBody(at);
    if (body != null) {
      Type implemented = (Type) ((InvokeDynamicInsnNode) at).bsmArgs[0];
      if (implemented.getReturnType().equals(Type.VOID_TYPE)
          && returnsFuture(body.getDesc())
          && !isFuture(body.getOwner())) {
        add(in, at, body.getOwner(), body.getName(), body.getDesc().matches(TAKES_CALLBACK));
      }
      follow(body.getOwner(), body.getName(), body.getDesc());
    }
  }

  private void follow(String owner, String name, String descriptor) {
    invoked.add(owner + "." + name + descriptor);
    file.methods.stream()
        .filter(each ->
            owner.equals(file.name) && each.name.equals(name) && each.desc.equals(descriptor))
        .forEach(this::visit);
  }

  private void visit(MethodNode method) {
    if (!visited.add(method)) {
      return;
    }
    Takers takers = new Takers();
    try {
      new Analyzer<>(takers).analyze(file.name, method);
    } catch (AnalyzerException invalid) {
      throw new IllegalArgumentException(invalid);
    }
    for (AbstractInsnNode at : method.instructions) {
      visitFunction(method.name, at);
      if (at instanceof MethodInsnNode call) {
        if (returnsFuture(call.desc) && !isChained(call) && isLost(call, takers, new HashSet<>())) {
          boolean notifies = !takers.of(call).isEmpty() || call.desc.matches(TAKES_CALLBACK);
          add(method.name, call, call.owner, call.name, notifies);
        } else if (mapsToFutures(call) && isUnread(call, takers)) {
          add(method.name, call, "", call.name, true);
        }
        follow(call.owner, call.name, call.desc);
      }
    }
  }

  private void add(String in, AbstractInsnNode at, String owner, String called, boolean notifies) {
    StackTraceElement place =
        new StackTraceElement(type.getName(), in, file.sourceFile, MethodCode.lineOf(at));
    candidates.add(new Candidate(new Finding(called, place), owner, notifies));
  }

  /** Whether the result of a call only begins further stages, which are lost too. */
  private boolean isLost(AbstractInsnNode call, Takers takers, Set<AbstractInsnNode> seen) {
    return !seen.add(call)
        || takers.of(call).entrySet().stream()
            .allMatch(taker -> taker.getValue()
                && isChained(taker.getKey())
                && isLost(taker.getKey(), takers, seen));
  }

  private boolean mapsToFutures(MethodInsnNode call) {
    return call.owner.startsWith("java/util/stream/")
        && call.name.matches("map|mapToObj")
        && previous(call) instanceof InvokeDynamicInsnNode function
        && MethodCode.lambdaBody(function) != null
        && function.bsmArgs[2] instanceof Type type
        && returnsFuture(type.getDescriptor())
        && Stream.of(type.getArgumentTypes())
            .noneMatch(each -> each.getSort() == Type.OBJECT && isFuture(each.getInternalName()));
  }

  /** Whether the elements of a stream or a collection are at most collected and counted. */
  private static boolean isUnread(AbstractInsnNode origin, Takers takers) {
    return takers.of(origin).keySet().stream()
        .allMatch(taker -> taker instanceof MethodInsnNode call
            && MethodCode.invoked(call.name.equals("collect") ? previous(call) : call)
                .matches(IGNORES_ELEMENTS)
            && (Type.getReturnType(call.desc).getSort() < Type.ARRAY || isUnread(call, takers)));
  }

  /** Skips labels and line numbers. */
  private static AbstractInsnNode previous(AbstractInsnNode at) {
    AbstractInsnNode before = at.getPrevious();
    return before.getOpcode() < 0 ? previous(before) : before;
  }

  private boolean isChained(AbstractInsnNode at) {
    return at instanceof MethodInsnNode call
        && call.getOpcode() != Opcodes.INVOKESTATIC
        && returnsFuture(call.desc)
        && isFuture(call.owner);
  }

  private boolean returnsFuture(String descriptor) {
    Type result = Type.getReturnType(descriptor);
    return result.getSort() == Type.OBJECT && isFuture(result.getInternalName());
  }

  private boolean isFuture(String internalName) {
    try {
      return isFuture(Class.forName(internalName.replace('/', '.'), false, type.getClassLoader()));
    } catch (ClassNotFoundException | LinkageError optionalLibrary) {
      return false;
    }
  }

  private static boolean isFuture(Class<?> type) {
    return FUTURES.contains(type.getName())
        || Stream.concat(Stream.ofNullable(type.getSuperclass()), Stream.of(type.getInterfaces()))
            .anyMatch(DiscardedFutures::isFuture);
  }

  /** Records the instructions that use each value, through variables and casts. */
  private static final class Takers extends SourceInterpreter {
    private final Map<AbstractInsnNode, Map<AbstractInsnNode, Boolean>> byOrigin = new HashMap<>();

    Takers() {
      super(Opcodes.ASM9);
    }

    /** Each with whether the value is only its first operand. */
    Map<AbstractInsnNode, Boolean> of(AbstractInsnNode origin) {
      return byOrigin.computeIfAbsent(origin, first -> new LinkedHashMap<>());
    }

    private void take(AbstractInsnNode at, List<? extends SourceValue> operands) {
      for (int index = 0; index < operands.size(); index++) {
        for (AbstractInsnNode origin : operands.get(index).insns) {
          of(origin).merge(at, index == 0, Boolean::logicalAnd);
        }
      }
    }

    @Override
    public SourceValue copyOperation(AbstractInsnNode at, SourceValue value) {
      return value;
    }

    @Override
    public SourceValue unaryOperation(AbstractInsnNode at, SourceValue value) {
      if (at.getOpcode() == Opcodes.CHECKCAST) {
        return value;
      }
      take(at, List.of(value));
      return super.unaryOperation(at, value);
    }

    @Override
    public SourceValue binaryOperation(AbstractInsnNode at, SourceValue first, SourceValue second) {
      take(at, List.of(first, second));
      return super.binaryOperation(at, first, second);
    }

    @Override
    public SourceValue ternaryOperation(
        AbstractInsnNode at, SourceValue array, SourceValue index, SourceValue element) {
      take(at, List.of(element));
      return super.ternaryOperation(at, array, index, element);
    }

    @Override
    public SourceValue naryOperation(AbstractInsnNode at, List<? extends SourceValue> operands) {
      take(at, operands);
      return super.naryOperation(at, operands);
    }
  }
}
