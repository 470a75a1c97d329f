package io.supervised.cdi.model;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One operation of a sequence. Every step is valid in every state, so any of them can be removed when a failure is shrunk.
 *
 * @param child empty for an operation on the cluster
 * @param value the item to add; it also selects the node and the bean
 */
record Step(Operation operation, String child, int value) {
  private static final int CHILDREN = 10;
  private static final int ENTITIES = 3;
  private static final int VOUCHERS = 12;
  private static final int STEPS_PER_PHASE = 50;
  private static final int VOUCHER_STEPS_PER_PHASE = 6;

  enum Operation {
    CALL,
    ASYNC_CALL,
    BURST,
    READ,
    THROW,
    ATOMIC_THROW,
    ATOMIC_ASYNC_THROW,
    COMMIT,
    ROLL_BACK,
    KEYED_CALL,
    KEYED_THROW,
    MANY_KEYS,
    REMIND_LATER,
    REMIND_NOW,
    CANCEL_REMINDER,
    SEND,
    SEND_REJECTED,
    REMIND_REJECTED,
    CLOSE,
    CLOSE_REJECTED,
    CLOSE_AND_THROW,
    PARK_AND_RETRY,
    PARK_AND_DISCARD,
    PARK_AND_TERMINATE,
    FIRE,
    OTHER_BEAN,
    START,
    START_OTHER_SPEC,
    EXISTS,
    LIST_ENTITIES,
    CALL_IF_EXISTS,
    DELETE_ENTITY,
    TERMINATE,
    RESTART,
    MOVE,
    ISSUE,
    ISSUE_IN_VAIN,
    TOP_UP,
    PASS_ON,
    PASS_ON_IN_VAIN,
    REDEEM,
    SLOW_OBSERVER,
    PASSIVATE,
    JOIN,
    LEAVE,
    KILL,
    FULL_RESTART,
    ROLLING_RELEASE,
    NEW_RELEASE,
    RESTORE_ENTRIES
  }

  /** Operations on the cluster take seconds, so a sequence has each of them about once, in random order, between many others. */
  static List<Step> sequence(long seed) {
    Random random = new Random(seed);
    List<Operation> onCluster =
        new ArrayList<>(EnumSet.range(Operation.PASSIVATE, Operation.NEW_RELEASE));
    onCluster.add(Operation.RESTORE_ENTRIES);
    onCluster.add(Operation.ROLLING_RELEASE); // three deployments: release 2, 1 and 2 again
    Collections.shuffle(onCluster, random);
    return sequence(random, new Random(~seed), onCluster);
  }

  /** A shorter sequence that needs only one node. */
  static List<Step> onOneNode(long seed) {
    return sequence(
        new Random(seed), new Random(~seed), List.of(Operation.PASSIVATE, Operation.NEW_RELEASE));
  }

  private static List<Step> sequence(Random random, Random ofVouchers, List<Operation> onCluster) {
    List<Operation> onChildren = List.copyOf(EnumSet.range(Operation.CALL, Operation.MOVE));
    List<Step> steps = new ArrayList<>();
    // No drawn step has this id, so its state lacks the field of the next release.
    steps.add(new Step(Operation.ISSUE, VoucherRun.PREFIX + "unused", 1));
    for (Operation phaseEnd : onCluster) {
      for (int i = 0; i < STEPS_PER_PHASE; i++) {
        steps.add(draw(random, onChildren, random.nextInt(CHILDREN)));
      }
      steps.addAll(onVouchers(ofVouchers));
      steps.addAll(crashAfterCall(random));
      steps.add(new Step(phaseEnd, "", random.nextInt(1_000)));
      if (phaseEnd == Operation.PASSIVATE || phaseEnd == Operation.RESTORE_ENTRIES) {
        steps.addAll(startsAndForeignCalls(random));
      }
    }
    IntStream.range(0, CHILDREN)
        .forEach(child -> steps.add(new Step(Operation.READ, name(child), child)));
    return steps;
  }

  /**
   * The slow observer has an id of its own, because an entity that takes
   * over events exists even if its creating call fails.
   */
  private static List<Step> onVouchers(Random random) {
    List<Operation> choices = List.of(
        Operation.ISSUE,
        Operation.ISSUE,
        Operation.ISSUE_IN_VAIN,
        Operation.TOP_UP,
        Operation.PASS_ON,
        Operation.PASS_ON_IN_VAIN,
        Operation.REDEEM);
    List<Step> steps = new ArrayList<>();
    for (int i = 0; i < VOUCHER_STEPS_PER_PHASE; i++) {
      steps.add(new Step(
          choices.get(random.nextInt(choices.size())),
          VoucherRun.PREFIX + random.nextInt(VOUCHERS),
          random.nextInt(1_000)));
    }
    if (random.nextInt(3) == 0) {
      steps.add(
          new Step(Operation.SLOW_OBSERVER, VoucherRun.PREFIX + "slow", random.nextInt(1_000)));
    }
    return steps;
  }

  /** Most operations replicate the state, so random steps rarely crash a child that has unreplicated changes. */
  private static List<Step> crashAfterCall(Random random) {
    return random
        .ints(CHILDREN / 2, 0, CHILDREN)
        .boxed()
        .flatMap(child -> Stream.of(Operation.CALL, Operation.THROW, Operation.READ)
            .map(operation -> draw(random, List.of(operation), child)))
        .toList();
  }

  /** Most operations activate a child, so random steps rarely apply these to a passivated one. */
  private static List<Step> startsAndForeignCalls(Random random) {
    List<Operation> choices =
        List.of(Operation.START, Operation.START_OTHER_SPEC, Operation.OTHER_BEAN);
    return IntStream.range(0, CHILDREN)
        .mapToObj(child -> draw(random, choices, child))
        .toList();
  }

  private static String name(int child) {
    return (child < ENTITIES ? ModelCluster.ENTITY_PREFIX : "c") + child;
  }

  private static Step draw(Random random, List<Operation> choices, int child) {
    return new Step(
        choices.get(random.nextInt(choices.size())), name(child), random.nextInt(1_000));
  }

  @Override
  public String toString() {
    return operation + " " + child + " " + value;
  }
}
