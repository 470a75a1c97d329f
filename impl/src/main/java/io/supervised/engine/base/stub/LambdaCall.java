package io.supervised.engine.base.stub;

import java.io.IOException;
import java.lang.StackWalker.StackFrame;
import java.util.List;
import java.util.Optional;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;

/**
 * What the compiler knew of a running call whose last argument is a lambda or a method reference, written in place.
 *
 * @param resultType the generic signature of the local variable that gets the call's result
 * @param discarded the futures that the function discards
 */
public record LambdaCall(Optional<String> resultType, List<DiscardedFutures.Finding> discarded) {

  /** Empty unless the frame makes such a call; {@code invoked} is a pattern for {@link MethodCode#invoked}. */
  public static Optional<LambdaCall> at(StackFrame caller, String invoked) throws IOException {
    try {
      return read(MethodCode.classFile(caller.getDeclaringClass()), caller, invoked);
    } catch (RuntimeException unknownFormat) {
      throw new IOException(unknownFormat);
    }
  }

  private static Optional<LambdaCall> read(byte[] file, StackFrame caller, String invoked) {
    MethodCode method = new MethodCode(file, caller.getMethodName() + caller.getDescriptor(), 0);
    List<AbstractInsnNode> code = method.instructions();
    // A coverage tool shifts the positions, but not the lines.
    List<AbstractInsnNode> inLine = code.stream()
        .filter(each -> MethodCode.invoked(each).matches(invoked)
            && MethodCode.lineOf(each) == caller.getLineNumber())
        .toList();
    for (AbstractInsnNode call : inLine) {
      int at = code.indexOf(call);
      if (code.get(at - 1) instanceof InvokeDynamicInsnNode function
          && (inLine.size() == 1 || method.positionOf(call) == caller.getByteCodeIndex())) {
        return Optional.of(new LambdaCall(
            method.assignedBy(
                code.get(at + (code.get(at + 1).getOpcode() == Opcodes.CHECKCAST ? 2 : 1))),
            DiscardedFutures.inFunction(
                caller.getDeclaringClass(), file, caller.getMethodName(), function)));
      }
    }
    return Optional.empty();
  }
}
