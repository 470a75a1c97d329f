package io.supervised.engine.base.stub;

import io.supervised.engine.base.stub.MemberUse.Kind;
import io.supervised.engine.base.stub.MemberUse.Step;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.TypeInsnNode;
import org.objectweb.asm.tree.VarInsnNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.Frame;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/** Finds the {@link MemberUse}s of a class by data-flow analysis. */
public final class MemberUseReader {

  private static final Set<Kind> ONLY_ORIGINS = Set.of(Kind.NEW, Kind.ZERO, Kind.OTHER);

  private final MethodNode method;
  private final Map<Integer, Set<Integer>> successors = new HashMap<>();
  private final Analyzer<SourceValue> analyzer = new Analyzer<>(new Origins()) {
    @Override
    protected void newControlFlowEdge(int from, int to) {
      successors.computeIfAbsent(from, none -> new HashSet<>()).add(to);
    }
  };

  /** Follows each value through variables and casts, to the instruction that has produced it. */
  private static final class Origins extends SourceInterpreter {
    private int parameters;

    Origins() {
      super(Opcodes.ASM9);
    }

    @Override
    public SourceValue newParameterValue(boolean ofInstance, int local, Type type) {
      return new SourceValue(type.getSize(), new VarInsnNode(Opcodes.NOP, parameters++));
    }

    @Override
    public SourceValue copyOperation(AbstractInsnNode at, SourceValue value) {
      return value;
    }

    @Override
    public SourceValue unaryOperation(AbstractInsnNode at, SourceValue value) {
      return at.getOpcode() == Opcodes.CHECKCAST ? value : super.unaryOperation(at, value);
    }
  }

  private MemberUseReader(MethodNode method) {
    this.method = method;
  }

  /** Returns the uses of each method and constructor, by its name and descriptor. */
  public static Map<String, List<MemberUse>> read(Class<?> type) throws IOException {
    try {
      ClassNode file = new ClassNode();
      new ClassReader(MethodCode.classFile(type)).accept(file, ClassReader.SKIP_DEBUG);
      Map<String, List<MemberUse>> uses = new HashMap<>();
      for (MethodNode method : file.methods) {
        uses.put(method.name + method.desc, new MemberUseReader(method).uses(file.name));
      }
      return uses;
    } catch (AnalyzerException | RuntimeException unknownFormat) {
      throw new IOException(unknownFormat);
    }
  }

  private List<MemberUse> uses(String owner) throws AnalyzerException {
    Frame<SourceValue>[] frames = analyzer.analyze(owner, method);
    List<MemberUse> uses = new ArrayList<>();
    for (int index = 0; index < frames.length; index++) {
      Frame<SourceValue> frame = frames[index];
      AbstractInsnNode at = method.instructions.get(index);
      Step step = stepOf(at);
      if (frame != null && !ONLY_ORIGINS.contains(step.kind())) {
        List<Set<Step>> operands = IntStream.range(
                frame.getStackSize() - operandsOf(at), frame.getStackSize())
            .mapToObj(slot -> frame.getStack(slot).insns.stream().map(this::stepOf))
            .map(origins -> origins.collect(Collectors.toSet()))
            .toList();

        uses.add(new MemberUse(step, operands, isCaught(index)));
      }
    }
    return uses;
  }

  private Step stepOf(AbstractInsnNode at) {
    Kind kind = switch (at.getOpcode()) {
      case Opcodes.NEW,
          Opcodes.NEWARRAY,
          Opcodes.ANEWARRAY,
          Opcodes.MULTIANEWARRAY,
          Opcodes.ACONST_NULL -> Kind.NEW;
      case Opcodes.ICONST_0 -> Kind.ZERO;
      case Opcodes.GETFIELD -> Kind.READ;
      case Opcodes.PUTFIELD -> Kind.WRITE;
      case Opcodes.INVOKEVIRTUAL, Opcodes.INVOKEINTERFACE -> Kind.CALL;
      case Opcodes.INVOKESTATIC, Opcodes.INVOKESPECIAL -> Kind.DIRECT_CALL;
      case Opcodes.ARETURN -> Kind.RETURN;
      default -> Kind.OTHER;
    };
    if (at instanceof VarInsnNode parameter && at.getOpcode() == Opcodes.NOP) {
      return new Step(Kind.PARAMETER, "", "", parameter.var);
    }
    int index = method.instructions.indexOf(at);
    Handle body = MethodCode.lambdaBody(at);
    if (at instanceof FieldInsnNode field) {
      return new Step(kind, field.owner, field.name, index);
    } else if (at instanceof MethodInsnNode call) {
      return new Step(kind, call.owner, call.name + call.desc, index);
    } else if (body != null) {
      return new Step(Kind.LAMBDA, body.getOwner(), body.getName() + body.getDesc(), index);
    } else if (storesElement(at)) {
      return new Step(Kind.CALL, "", "set", index);
    }
    return switch (at.getOpcode()) {
      case Opcodes.AALOAD -> new Step(Kind.CALL, "", "get", index);

      case Opcodes.NEW -> new Step(kind, ((TypeInsnNode) at).desc, "", index);

      default -> new Step(kind, "", "", index);
    };
  }

  private static boolean storesElement(AbstractInsnNode at) {
    return at.getOpcode() >= Opcodes.IASTORE && at.getOpcode() <= Opcodes.SASTORE;
  }

  private static int operandsOf(AbstractInsnNode at) {
    if (at instanceof MethodInsnNode call) {
      return Type.getArgumentCount(call.desc) + (at.getOpcode() == Opcodes.INVOKESTATIC ? 0 : 1);
    } else if (at instanceof InvokeDynamicInsnNode lambda) {
      return Type.getArgumentCount(lambda.desc);
    } else if (storesElement(at)) {
      return 3;
    }
    return at.getOpcode() == Opcodes.PUTFIELD || at.getOpcode() == Opcodes.AALOAD ? 2 : 1;
  }

  private boolean isCaught(int index) {
    return Stream.ofNullable(analyzer.getHandlers(index))
        .flatMap(List::stream)
        .anyMatch(block -> reachesReturn(method.instructions.indexOf(block.handler)));
  }

  private boolean reachesReturn(int handler) {
    Set<Integer> reached = new HashSet<>();
    for (Deque<Integer> next = new ArrayDeque<>(List.of(handler)); !next.isEmpty(); ) {
      successors.getOrDefault(next.pop(), Set.of()).stream()
          .filter(reached::add)
          .forEach(next::add);
    }
    return reached.stream().map(method.instructions::get).anyMatch(ResultFlow::returns);
  }
}
