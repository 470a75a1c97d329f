package io.supervised.engine.base.stub;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.analysis.Analyzer;
import org.objectweb.asm.tree.analysis.AnalyzerException;
import org.objectweb.asm.tree.analysis.SourceInterpreter;
import org.objectweb.asm.tree.analysis.SourceValue;

/**
 * Finds the changes that feed back into what a method does, so that its second run differs from the first. Such a change
 * derives a field from its earlier value, which the method also uses, or it is a call whose result the method uses.
 * {@code return ++last} and {@code return queue.poll()} feed back; {@code hits++} and {@code cached = load()} do not.
 */
public final class Feedback extends SourceInterpreter {

  /** The instructions that have produced each operand of an instruction, through variables. */
  private final Map<AbstractInsnNode, List<? extends SourceValue>> operands = new HashMap<>();

  private final Map<AbstractInsnNode, Set<AbstractInsnNode>> consumers = new HashMap<>();

  private Feedback() {
    super(Opcodes.ASM9);
  }

  /** Returns the {@link MemberUse.Step#index}es of such changes in each method, by its name and descriptor. */
  public static Map<String, Set<Integer>> read(Class<?> type) throws IOException {
    try {
      ClassNode file = new ClassNode();
      new ClassReader(MethodCode.classFile(type)).accept(file, ClassReader.SKIP_DEBUG);
      Map<String, Set<Integer>> changes = new HashMap<>();
      for (MethodNode method : file.methods) {
        Feedback flow = new Feedback();
        new Analyzer<>(flow).analyze(file.name, method);
        changes.put(
            method.name + method.desc,
            flow.operands.keySet().stream()
                .filter(flow::feedsBack)
                .map(method.instructions::indexOf)
                .collect(Collectors.toSet()));
      }
      return changes;
    } catch (AnalyzerException | RuntimeException unknownFormat) {
      throw new IOException(unknownFormat);
    }
  }

  private boolean feedsBack(AbstractInsnNode change) {
    String field = fieldChangedBy(change);
    if (change instanceof MethodInsnNode call
        && !isFluent(call)
        && isUsed(derivedFrom(List.of(change)), field)) {
      return true;
    } else if (field == null) {
      return false;
    }
    Set<AbstractInsnNode> derived = derivedFrom(operands.keySet().stream()
        .filter(each -> field.equals(fieldReadBy(each)))
        .toList());
    return isUsed(derived, field)
        && operandsOf(change)
            .skip(1)
            .flatMap(value -> value.insns.stream())
            .anyMatch(derived::contains);
  }

  /** Whether a change of an object of the JDK returns that object, as {@code append} does. */
  private static boolean isFluent(MethodInsnNode call) {
    return call.owner.startsWith("java/") && call.desc.endsWith(")L" + call.owner + ";");
  }

  /** The field that an instruction assigns, or on whose object it calls a method; null if there is none. */
  private @Nullable String fieldChangedBy(AbstractInsnNode at) {
    if (at.getOpcode() == Opcodes.PUTFIELD) {
      return ((FieldInsnNode) at).name;
    }
    return at instanceof MethodInsnNode && at.getOpcode() != Opcodes.INVOKESTATIC
        ? operandsOf(at)
            .limit(1)
            .flatMap(receiver -> receiver.insns.stream())
            .flatMap(each -> Stream.ofNullable(fieldReadBy(each)))
            .findFirst()
            .orElse(null)
        : null;
  }

  private static @Nullable String fieldReadBy(AbstractInsnNode at) {
    return at.getOpcode() == Opcodes.GETFIELD ? ((FieldInsnNode) at).name : null;
  }

  /** The instructions that consume these results, directly or through others. */
  private Set<AbstractInsnNode> derivedFrom(Collection<AbstractInsnNode> sources) {
    Set<AbstractInsnNode> reached = new HashSet<>(sources);
    for (Deque<AbstractInsnNode> next = new ArrayDeque<>(sources); !next.isEmpty(); ) {
      consumers.getOrDefault(next.pop(), Set.of()).stream().filter(reached::add).forEach(next::add);
    }
    return reached;
  }

  /** Whether one of the instructions decides or passes on something, other than the new content of the field. */
  private boolean isUsed(Set<AbstractInsnNode> derived, @Nullable String field) {
    return derived.stream()
        .filter(each ->
            operandsOf(each).flatMap(value -> value.insns.stream()).anyMatch(derived::contains))
        .anyMatch(each -> endsFlow(each) && (field == null || !field.equals(fieldChangedBy(each))));
  }

  private boolean endsFlow(AbstractInsnNode at) {
    int code = at.getOpcode();
    return at instanceof MethodInsnNode
        ? !consumers.containsKey(at)
        : at instanceof JumpInsnNode
            || (code >= Opcodes.TABLESWITCH && code <= Opcodes.ARETURN)
            || (code >= Opcodes.IASTORE && code <= Opcodes.SASTORE)
            || code == Opcodes.PUTFIELD
            || code == Opcodes.PUTSTATIC
            || code == Opcodes.ATHROW;
  }

  private Stream<? extends SourceValue> operandsOf(AbstractInsnNode at) {
    return operands.getOrDefault(at, List.of()).stream();
  }

  private void consume(AbstractInsnNode at, List<? extends SourceValue> values) {
    operands.put(at, values);
    for (SourceValue value : values) {
      value.insns.forEach(
          each -> consumers.computeIfAbsent(each, none -> new HashSet<>()).add(at));
    }
  }

  @Override
  public SourceValue copyOperation(AbstractInsnNode at, SourceValue value) {
    return value;
  }

  @Override
  public SourceValue unaryOperation(AbstractInsnNode at, SourceValue value) {
    consume(at, List.of(value));
    return super.unaryOperation(at, value);
  }

  @Override
  public SourceValue binaryOperation(AbstractInsnNode at, SourceValue first, SourceValue second) {
    consume(at, List.of(first, second));
    return super.binaryOperation(at, first, second);
  }

  @Override
  public SourceValue ternaryOperation(
      AbstractInsnNode at, SourceValue array, SourceValue index, SourceValue element) {
    consume(at, List.of(array, index, element));
    return super.ternaryOperation(at, array, index, element);
  }

  @Override
  public SourceValue naryOperation(AbstractInsnNode at, List<? extends SourceValue> values) {
    consume(at, values);
    return super.naryOperation(at, values);
  }
}
