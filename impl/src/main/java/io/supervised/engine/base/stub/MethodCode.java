package io.supervised.engine.base.stub;

import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Method;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FrameNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;
import org.objectweb.asm.tree.VarInsnNode;

/** The instructions of one method, read from its class file. */
public final class MethodCode {

  private static final int VERSION_OFFSET = 4;
  private static final int CLASS_CONSTANT = 7;

  private final ClassReader file;
  private final MethodNode method;

  /** The bytecode index of each of the {@link #instructions}. */
  private final List<Integer> positions = new ArrayList<>();

  MethodCode(byte[] bytes, String signature, int parsingOptions) {
    method = new MethodNode(0, "", signature.substring(signature.indexOf('(')), null, null);
    file = new ClassReader(bytes) {
      @Override
      protected void readBytecodeInstructionOffset(int position) {
        positions.add(position);
      }
    };
    file.accept(
        new ClassVisitor(Opcodes.ASM9) {
          @Override
          public @Nullable MethodVisitor visitMethod(
              int access, String name, String type, String generic, String[] thrown) {
            return signature.equals(name + type) ? method : null;
          }
        },
        parsingOptions);
  }

  /** Finds a method by name and descriptor; empty if its class file is unreadable, or has no code for it. */
  public static Optional<MethodCode> of(Class<?> owner, String signature) {
    try {
      return Optional.of(new MethodCode(classFile(owner), signature, ClassReader.SKIP_DEBUG))
          .filter(code -> !code.positions.isEmpty());
    } catch (IOException | RuntimeException unreadable) {
      return Optional.empty(); // the caller reports it
    }
  }

  /**
   * Reads a class file, and gives it a version that ASM accepts. ASM would refuse each JDK that is newer than itself,
   * although the format rarely changes. It still throws if it meets an unknown constant or instruction.
   */
  static byte[] classFile(Class<?> type) throws IOException {
    String name = "/" + type.getName().replace('.', '/') + ".class";
    try (InputStream in = type.getResourceAsStream(name)) {
      if (in == null) {
        throw new FileNotFoundException(name);
      }
      return ByteBuffer.wrap(in.readAllBytes())
          .putInt(VERSION_OFFSET, Opcodes.V17)
          .array();
    }
  }

  /** The names of an instance method's parameters in the debug information of its class file; empty without that. */
  public static List<String> parameterNames(Method declared) {
    List<String> names = new ArrayList<>();
    try {
      String signature = declared.getName() + Type.getMethodDescriptor(declared);
      MethodNode code =
          new MethodCode(classFile(declared.getDeclaringClass()), signature, 0).method;
      int next = 1;
      for (Type type : Type.getArgumentTypes(declared)) {
        int slot = next;
        next += type.getSize();
        code.localVariables.stream()
            .filter(each -> each.index == slot)
            .findFirst()
            .ifPresent(each -> names.add(each.name));
      }
    } catch (IOException | RuntimeException unreadable) {
      return List.of();
    }
    return names.size() == declared.getParameterCount() ? names : List.of();
  }

  /** Without labels and frames. */
  public List<AbstractInsnNode> instructions() {
    return Stream.of(method.instructions.toArray())
        .filter(each -> each.getOpcode() >= 0)
        .toList();
  }

  /** The line of an instruction, by its index in a {@link MemberUse.Step}; -1 if it is unknown. */
  public static int lineOf(Class<?> owner, String signature, int index) {
    try {
      byte[] file = classFile(owner);
      MethodCode plain = new MethodCode(file, signature, ClassReader.SKIP_DEBUG);
      int number = plain.instructions().indexOf(plain.method.instructions.get(index));
      return lineOf(new MethodCode(file, signature, 0).instructions().get(number));
    } catch (IOException unreadable) {
      return -1;
    }
  }

  static int lineOf(AbstractInsnNode instruction) {
    for (AbstractInsnNode each = instruction; each != null; each = each.getPrevious()) {
      if (each instanceof LineNumberNode number) {
        return number.line;
      }
    }
    return -1;
  }

  int positionOf(AbstractInsnNode instruction) {
    return positions.get(instructions().indexOf(instruction));
  }

  /** The generic signature of the local variable that an instruction assigns, if the class file has one. */
  Optional<String> assignedBy(AbstractInsnNode instruction) {
    int next = method.instructions.indexOf(instruction) + 1;
    return method.localVariables.stream()
        .filter(each -> instruction.getOpcode() == Opcodes.ASTORE
            && ((VarInsnNode) instruction).var == each.index)
        .filter(each -> method.instructions.indexOf(each.start) <= next
            && next < method.instructions.indexOf(each.end))
        .findFirst()
        .map(each -> each.signature);
  }

  /** The method of which an instruction makes a lambda; null for any other instruction. */
  static @Nullable Handle lambdaBody(AbstractInsnNode instruction) {
    return instruction instanceof InvokeDynamicInsnNode lambda
            && lambda.bsm.getOwner().endsWith("/LambdaMetafactory")
        ? (Handle) lambda.bsmArgs[1]
        : null;
  }

  /**
   * The end of the innermost loop around an instruction, which is its own index if there is none. Both indexes are as in
   * {@link MemberUse.Step}.
   */
  public int endOfLoop(int instruction) {
    int start = -1;
    int end = instruction;
    for (int at = instruction; at < method.instructions.size(); at++) {
      if (method.instructions.get(at) instanceof JumpInsnNode jump) {
        int target = method.instructions.indexOf(jump.label);
        if (start <= target && target <= instruction) {
          start = target;
          end = at;
        }
      }
    }
    return end;
  }

  /** Whether there is more than one path through the method. */
  public boolean branches() {
    return Stream.of(method.instructions.toArray()).anyMatch(FrameNode.class::isInstance);
  }

  /** The method that an instruction invokes, as in {@code java/util/List.size()I}; empty for any other instruction. */
  public static String invoked(AbstractInsnNode instruction) {
    return instruction instanceof MethodInsnNode call
        ? call.owner + "." + call.name + call.desc
        : "";
  }

  /** The binary names of all classes that the method's class uses or declares. */
  public Stream<String> mentionedClasses() {
    char[] buffer = new char[file.getMaxStringLength()];
    return IntStream.range(1, file.getItemCount())
        .map(file::getItem)
        .filter(constant -> constant > 0 && file.readByte(constant - 1) == CLASS_CONSTANT)
        .mapToObj(constant -> file.readUTF8(constant, buffer).replace('/', '.'));
  }
}
