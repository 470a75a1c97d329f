package io.supervised.engine.codec.reflect;

import io.supervised.engine.base.stub.MethodCode;
import java.lang.invoke.MethodType;
import java.lang.reflect.Constructor;
import java.lang.reflect.RecordComponent;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Proves from its instructions that the canonical constructor of a record restores every record that it has created, so that ordinary
 * records need no check. That holds if it only assigns its parameters, after {@code requireNonNull} or {@code copyOf}.
 */
public final class ConstructorCode {
  private static final int LDC = 0x12;
  private static final int LDC_W = 0x13;
  private static final int ILOAD = 0x15;
  private static final int ALOAD = 0x19;
  private static final int ILOAD_0 = 0x1a;
  private static final int ALOAD_3 = 0x2d;
  private static final int ASTORE = 0x3a;
  private static final int ASTORE_0 = 0x4b;
  private static final int ASTORE_3 = 0x4e;
  private static final int POP = 0x57;
  private static final int RETURN = 0xb1;
  private static final int PUTFIELD = 0xb5;
  private static final int INVOKESPECIAL = 0xb7;
  private static final int INVOKESTATIC = 0xb8;
  private static final int CHECKCAST = 0xc0;

  /** Stands for a constant on the operand stack, where any other number is the slot of a parameter. */
  private static final int CONSTANT = -1;

  private static final String NULL_CHECK = "java/util/Objects.requireNonNull(Ljava/lang/Object;";
  private static final Pattern COPY = Pattern.compile("java/util/(List|Set|Map)\\.copyOf\\(.*");

  private final MethodCode code;
  private int position;
  private final Map<String, Integer> slotOfField = new HashMap<>();
  private final Deque<Integer> operands = new ArrayDeque<>();

  private ConstructorCode(MethodCode code, Class<?> type) {
    this.code = code;
    int slot = 1;
    for (RecordComponent component : type.getRecordComponents()) {
      slotOfField.put(
          type.getName().replace('.', '/') + "." + component.getName()
              + component.getType().descriptorString(),
          slot);
      slot += component.getType() == long.class || component.getType() == double.class ? 2 : 1;
    }
  }

  /** False also if the class file is not available. */
  public static boolean onlyAssigns(Constructor<?> canonical) {
    Class<?> type = canonical.getDeclaringClass();
    return MethodCode.of(
            type,
            "<init>"
                + MethodType.methodType(void.class, canonical.getParameterTypes())
                    .descriptorString())
        .filter(code -> new ConstructorCode(code, type).reachesReturn())
        .isPresent();
  }

  private boolean reachesReturn() {
    while (position < code.length()) {
      int operation = nextByte();
      if (operation == RETURN) {
        return true;
      } else if (!follow(operation)) {
        return false;
      }
    }
    return false;
  }

  /** Applies an instruction to the operands; false if it could compute, move or reject a value. */
  private boolean follow(int operation) {
    if (operation >= ILOAD && operation <= ALOAD_3) {
      operands.push(operation <= ALOAD ? nextByte() : (operation - ILOAD_0) % 4);
      return true;
    } else if (operation == ASTORE || (operation >= ASTORE_0 && operation <= ASTORE_3)) {
      return pop() == (operation == ASTORE ? nextByte() : operation - ASTORE_0);
    }
    return switch (operation) {
      case LDC, LDC_W -> {
        position += operation == LDC ? 1 : 2;
        yield operands.offerFirst(CONSTANT);
      }
      case CHECKCAST -> {
        position += 2;
        yield true;
      }
      case POP -> pop() > 0;
      case PUTFIELD ->
        pop() == slotOfField.getOrDefault(code.accessed(skipMember()), 0) && pop() == 0;
      case INVOKESPECIAL ->
        code.invoked(skipMember()).equals("java/lang/Record.<init>()V") && pop() == 0;
      case INVOKESTATIC -> returnsItsArgument(code.invoked(skipMember()));
      default -> false;
    };
  }

  /** Leaves the argument on the stack as the result, and removes the message of a null check. */
  private boolean returnsItsArgument(String method) {
    if (method.startsWith(NULL_CHECK)) {
      return method.startsWith(NULL_CHECK + ")") || pop() == CONSTANT;
    }
    return COPY.matcher(method).matches();
  }

  private int pop() {
    return operands.isEmpty() ? CONSTANT : operands.pop();
  }

  private int nextByte() {
    return code.byteAt(position++);
  }

  /** Skips the operand that names a field or method, and returns the position of its instruction. */
  private int skipMember() {
    position += 2;
    return position - 3;
  }
}
