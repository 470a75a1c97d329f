package io.supervised.engine.base.stub;

import java.util.List;
import java.util.stream.Stream;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LabelNode;
import org.objectweb.asm.tree.LookupSwitchInsnNode;
import org.objectweb.asm.tree.TableSwitchInsnNode;

/** The jumps between the {@linkplain MethodCode#instructions instructions} of a method, by their indexes. */
record ControlFlow(List<AbstractInsnNode> code) {

  /** Without the exception handlers. A conditional jump has its target last. */
  List<Integer> successorsOf(int at) {
    AbstractInsnNode instruction = code.get(at);
    return switch (instruction) {
      case JumpInsnNode jump ->
        jump.getOpcode() == Opcodes.GOTO
            ? List.of(indexOf(jump.label))
            : List.of(at + 1, indexOf(jump.label));
      case TableSwitchInsnNode table -> targets(table.labels, table.dflt);
      case LookupSwitchInsnNode lookup -> targets(lookup.labels, lookup.dflt);
      default ->
        returns(at) || instruction.getOpcode() == Opcodes.ATHROW ? List.of() : List.of(at + 1);
    };
  }

  boolean returns(int at) {
    return code.get(at).getOpcode() >= Opcodes.IRETURN
        && code.get(at).getOpcode() <= Opcodes.RETURN;
  }

  int indexOf(LabelNode label) {
    AbstractInsnNode next = label;
    while (next != null && next.getOpcode() < 0) {
      next = next.getNext();
    }
    return next == null ? code.size() : code.indexOf(next);
  }

  private List<Integer> targets(List<LabelNode> cases, LabelNode otherwise) {
    return Stream.concat(cases.stream(), Stream.of(otherwise))
        .map(this::indexOf)
        .toList();
  }
}
