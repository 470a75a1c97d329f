package io.supervised.engine.base.stub;

import java.util.BitSet;
import java.util.EnumSet;
import java.util.Set;
import java.util.stream.IntStream;

/** Follows the result of a call through the instructions of the calling method. Whatever it cannot follow counts as a use. */
final class ResultFlow {

  /** The ways in which a method can use the result of a call. */
  enum Use {
    RETURNED,
    IGNORED,
    PROCESSED,
    /** The call was not found in a class file. */
    UNKNOWN
  }

  /** The length of each instruction by its opcode; 0 if it varies. */
  private static final String LENGTHS =
      "1".repeat(16) + "2323322222" + "1".repeat(28) + "22222" + "1".repeat(73) + "3"
          + "1".repeat(20) + "3".repeat(16) + "200111111333333355323113311043300";

  private static final int NOP = 0x00;
  private static final int ICONST_1 = 0x04;
  private static final int SIPUSH = 0x11;
  private static final int LOAD = 0x15;
  private static final int STORE = 0x36;
  private static final int BASTORE = 0x54;
  private static final int POP = 0x57;
  private static final int POP2 = 0x58;
  private static final int IINC = 0x84;
  private static final int IFEQ = 0x99;
  private static final int GOTO = 0xa7;
  private static final int IRETURN = 0xac;
  private static final int RETURN = 0xb1;
  private static final int ATHROW = 0xbf;
  private static final int CHECKCAST = 0xc0;
  private static final int MONITOREXIT = 0xc3;
  private static final int IFNULL = 0xc6;

  private final MethodCode code;
  private final Set<Use> uses = EnumSet.noneOf(Use.class);

  private ResultFlow(MethodCode code) {
    this.code = code;
  }

  /**
   * Determines how a method uses the result of a callee, which is given by name and descriptor.
   *
   * @param position of the call; if an agent has moved it by instrumenting the class, all calls of the callee must
   *     agree
   */
  static Use of(MethodCode code, String callee, int position) {
    int[] calls = IntStream.range(0, code.length())
        .filter(each -> code.invoked(each).endsWith("." + callee))
        .toArray();
    boolean exact = IntStream.of(calls).anyMatch(each -> each == position);
    ResultFlow flow = new ResultFlow(code);
    (exact ? IntStream.of(position) : IntStream.of(calls)).forEach(flow::afterCall);
    return flow.uses.size() > 1
        ? Use.PROCESSED
        : flow.uses.stream().findFirst().orElse(Use.UNKNOWN);
  }

  private void afterCall(int call) {
    int consumer = consumer(next(call));
    if (local(consumer, STORE) >= 0) {
      inLocal(next(consumer), local(consumer, STORE), new BitSet());
    } else if (code.byteAt(consumer) == POP || code.byteAt(consumer) == POP2) {
      uses.add(Use.IGNORED);
    } else {
      uses.add(returns(consumer) ? Use.RETURNED : Use.PROCESSED);
    }
  }

  /** The instruction that takes the value from the top of the stack, after any jumps, casts and boxing. */
  private int consumer(int position) {
    int opcode = code.byteAt(position);
    if (opcode == GOTO) {
      return consumer(code.jumpTarget(position));
    } else if (local(position, LOAD) >= 0 && afterBookkeeping(next(position)) >= 0) {
      return consumer(afterBookkeeping(next(position)));
    }
    boolean keepsValue = opcode == NOP
        || opcode == CHECKCAST
        || code.invoked(position).matches("java/lang/\\w+\\.valueOf\\(.\\).*");
    return keepsValue ? consumer(next(position)) : position;
  }

  /** Skips the rest of a monitor exit or of a coverage probe, which both leave the value on the stack; -1 for anything else. */
  private int afterBookkeeping(int position) {
    if (code.byteAt(position) == MONITOREXIT) {
      return position + 1;
    }
    boolean probe = code.byteAt(position) <= SIPUSH
        && code.byteAt(next(position)) == ICONST_1
        && code.byteAt(next(position) + 1) == BASTORE;
    return probe ? next(position) + 2 : -1;
  }

  private void inLocal(int from, int local, BitSet visited) {
    for (int position = from; !visited.get(position); ) {
      visited.set(position);
      int opcode = code.byteAt(position);
      if (local(position, LOAD) == local) {
        uses.add(returns(consumer(next(position))) ? Use.RETURNED : Use.PROCESSED);
        return;
      } else if (returns(position) || local(position, STORE) == local) {
        uses.add(Use.IGNORED);
        return;
      } else if (opcode == ATHROW
          || next(position) == position
          || (opcode == IINC && code.byteAt(position + 1) == local)) {
        uses.add(Use.PROCESSED);
        return;
      } else if ((opcode >= IFEQ && opcode < GOTO) || opcode >= IFNULL) {
        inLocal(code.jumpTarget(position), local, visited);
      }
      position = opcode == GOTO ? code.jumpTarget(position) : next(position);
    }
  }

  /** The variable that an instruction loads or stores, or -1. Five opcodes have an operand, and the next 20 stand for variables 0 to 3. */
  private int local(int position, int first) {
    int offset = code.byteAt(position) - first;
    if (offset < 0 || offset >= 25) {
      return -1;
    }
    return offset < 5 ? code.byteAt(position + 1) : (offset - 5) % 4;
  }

  private boolean returns(int position) {
    return code.byteAt(position) >= IRETURN && code.byteAt(position) <= RETURN;
  }

  private int next(int position) {
    return position + LENGTHS.charAt(code.byteAt(position)) - '0';
  }
}
