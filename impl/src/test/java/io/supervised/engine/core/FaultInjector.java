package io.supervised.engine.core;

import io.supervised.engine.core.Plan.Fault;
import io.supervised.engine.core.Plan.Kind;
import io.supervised.engine.core.message.Input;
import io.supervised.engine.core.message.Message;
import java.util.List;

/** Injects the faults of a plan: at a given time, or while a node is sending a message. */
final class FaultInjector {

  private final World world;
  private final Script script;
  private int injected;

  FaultInjector(World world) {
    this.world = world;
    this.script = world.plan.family().script();
  }

  void schedule(Fault fault) {
    world.after(fault.at() - world.now(), () -> {
      if (!world.healed()) {
        inject(fault);
      }
    });
  }

  void inject(Fault fault) {
    if (world.operator.isMistaken()) {
      return;
    }
    int host = fault.host();
    int duration = fault.duration();
    boolean quick = (fault.bits() & 1) == 0;
    if (world.tracing()) {
      world.trace("fault " + fault);
    }
    switch (fault.kind()) {
      case KILL -> {
        world.kill(host, "killed");
        world.after(quick ? 5 + duration / 30 : duration, () -> world.boot(host));
      }
      case KILL_TWO -> {
        world.kill(host, "killed");
        world.kill(fault.other(), "killed");
        world.after(quick ? 5 + duration / 30 : duration, () -> world.boot(host));
        world.after(quick ? 9 + duration / 25 : duration, () -> world.boot(fault.other()));
      }
      case PAUSE -> world.onProcess(host, process -> process.pause(duration, false));
      case SUSPEND -> world.onProcess(host, process -> process.pause(duration, true));
      case SPLIT ->
        world.network.cut((from, to) -> ((fault.bits() >> from) & 1) != ((fault.bits() >> to) & 1));
      case MUTE -> world.network.cut((from, to) -> from == host);
      case DEAF -> world.network.cut((from, to) -> to == host);
      case ISOLATE -> world.network.cut((from, to) -> (from == host) != (to == host));
      case TANGLE ->
        world.network.cut(
            (from, to) -> ((fault.bits() >> (from * world.plan.hosts() + to)) & 3) == 0);
      case CUT_LINK -> world.network.cutLink(host, fault.other(), (int) fault.bits());
      case JOIN_UP -> world.network.cut((from, to) -> false);
      case STOP -> {
        world.stop(host);
        world.after(100 + duration, () -> world.boot(host));
      }
      case REHASH -> {
        world.rehash((int) (fault.bits() & 7));
      }
      case CRASH_IN_STEP -> {
        world.onProcess(host, process -> process.crashAfterEffects((int) (fault.bits() & 3)));
        world.after(50 + duration, () -> world.boot(host));
      }
      case KILL_ALL ->
        world.living().forEach(process -> {
          world.kill(process.host(), "killed");
          world.after(world.random.nextInt(1 + duration), () -> world.boot(process.host()));
        });
      case VANISH -> world.vanish(host);
      case LOSE_DATABASE -> world.database.lose(fault.bits(), duration);
      case BOOT -> world.boot(host);
      case DRAIN -> {
        world.onProcess(host, process -> process.deliver(new Input.Drain(true)));
        world.after(duration, () -> {
          if (!world.healed()) {
            world.onProcess(host, process -> process.deliver(new Input.Drain(false)));
          }
        });
      }
      case RESUME -> world.onProcess(host, process -> process.deliver(new Input.Drain(false)));
      case REBALANCE -> world.onProcess(host, process -> process.deliver(new Input.Rebalance()));
      case LOSE_TIE_BREAKER -> world.network.loseTieBreaker(duration);
    }
  }

  /** Lets the adversary inject a fault at the sender. Returns true to drop the message. */
  boolean onSend(SimulatedProcess sender, Message message) {
    if (!world.healed() && script.onSend(world, sender, message)) {
      return true;
    }
    Plan.Adversary adversary = world.plan.adversary();
    if (world.healed()
        || adversary.percent() == 0
        || !message.getClass().getSimpleName().equals(adversary.onMessage())
        || injected >= adversary.maxStrikes()
        || world.random.nextInt(100) >= adversary.percent()) {
      return false;
    }
    injected++;
    List<Kind> kinds = List.copyOf(adversary.strikes());
    Kind kind = kinds.get(world.random.nextInt(kinds.size()));
    boolean before = world.random.nextBoolean();
    long bits = adversary.bits() == 0 ? world.random.nextLong() : adversary.bits();
    Fault fault =
        new Fault((int) world.now(), kind, sender.host(), 0, world.random.nextInt(900), bits);
    if (before) {
      inject(fault);
      return kind == Kind.KILL;
    }
    world.after(0, () -> {
      if (!world.healed()) {
        inject(fault);
      }
    });
    return false;
  }
}
