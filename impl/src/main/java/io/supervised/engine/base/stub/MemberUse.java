package io.supervised.engine.base.stub;

import java.util.List;
import java.util.Set;

/**
 * An instruction that uses a field or a method, or returns an object. It has no type of ASM, which other modules cannot
 * name, because the build relocates it.
 *
 * @param operands the possible origins of each operand, beginning with the receiver if there is one. A lambda or method
 *     reference has only the operands that it captures.
 * @param caught whether the method can return normally after an exception of the instruction
 *
 */
public record MemberUse(Step step, List<Set<Step>> operands, boolean caught) {

  /** What an instruction does. */
  public enum Kind {
    /** Stands for the parameter with the index of the step. The receiver counts as the first one. */
    PARAMETER,
    /** Creates an object, or loads null. */
    NEW,
    READ,
    WRITE,
    /**
     * Calls a method that depends on the receiver's class. The accesses to arrays count as the methods {@code get} and
     * {@code set} without an owner.
     */
    CALL,
    /** Calls a static method, a constructor or the method of a superclass. */
    DIRECT_CALL,
    /** Creates a lambda or a method reference. */
    LAMBDA,
    RETURN,
    /** Loads 0 or false. */
    ZERO,
    /** Any other origin of a value, such as a constant or a static field. */
    OTHER
  }

  /**
   * An instruction without its operands.
   *
   * @param owner the internal name of the class through which it uses a member
   * @param member the name of a field, or the name and descriptor of a method
   * @param index tells equal instructions of one method apart
   */
  public record Step(Kind kind, String owner, String member, int index) {}
}
