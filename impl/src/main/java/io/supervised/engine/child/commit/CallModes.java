package io.supervised.engine.child.commit;

import io.supervised.Pipelined;
import io.supervised.Run;
import io.supervised.Stateful;
import io.supervised.engine.base.stub.Declarations;
import io.supervised.engine.base.stub.MethodTable;
import io.supervised.engine.base.thread.Lazy;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;

/** The {@link CallMode}s of one bean, each computed once. Thread-safe. */
public final class CallModes {
  private final Class<?> bean;
  private final boolean pipelined;
  private final boolean workLoop;
  private final Map<Method, CallMode> modes = new ConcurrentHashMap<>();

  private final Lazy<Boolean> concurrentWriters =
      new Lazy<>(() -> !methods(CallMode::writesConcurrently).isEmpty());

  public CallModes(Class<?> bean) {
    this.bean = bean;
    this.workLoop = Declarations.annotationsIn(bean).anyMatch(Run.class::isInstance);
    this.pipelined = bean.isAnnotationPresent(Pipelined.class);
  }

  public boolean isPipelined() {
    return pipelined;
  }

  public boolean hasWorkLoop() {
    return workLoop;
  }

  public CallMode of(Method method) {
    CallMode known = modes.get(method);
    return known != null ? known : modes.computeIfAbsent(method, first -> CallMode.of(bean, first));
  }

  /** Whether a method may change the state beside other calls. Asked at every checkpoint. */
  public boolean hasConcurrentWriters() {
    return concurrentWriters.get();
  }

  /** The names of the callable methods with a matching mode, sorted. */
  public List<String> methods(Predicate<CallMode> matching) {
    return MethodTable.of(bean).all().values().stream()
        .filter(method -> !isSnapshotAccess(method) && matching.test(of(method)))
        .map(Method::getName)
        .distinct()
        .sorted()
        .toList();
  }

  private boolean isSnapshotAccess(Method method) {
    return Stateful.class.isAssignableFrom(bean)
        && Set.of("snapshot", "restore").contains(method.getName());
  }
}
