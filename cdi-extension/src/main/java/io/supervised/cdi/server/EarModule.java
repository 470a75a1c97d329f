package io.supervised.cdi.server;

import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * A WAR or EJB jar of an EAR. No standard API lists the modules or enters one of them, so each server has an adapter.
 *
 * @param name its file name
 * @param position its place in the order of the start, or {@link #UNORDERED}
 * @param contains whether a class of its loader belongs to it, since EJB jars may share the loader of the libraries
 * @param naming runs a task on its caller's thread, with the JNDI names of the module
 * @param binding binds these names before the server would, and returns what releases them
 * @param injectable whether its session beans can be injected, once its names are bound
 */
record EarModule(
    String name,
    boolean web,
    int position,
    ClassLoader loader,
    Predicate<Class<?>> contains,
    Executor naming,
    Supplier<Runnable> binding,
    BooleanSupplier injectable) {

  static final int UNORDERED = Integer.MAX_VALUE;

  /** An unordered module whose names only the server binds. */
  EarModule(
      String name, boolean web, ClassLoader loader, Predicate<Class<?>> contains, Executor naming) {
    this(name, web, UNORDERED, loader, contains, naming, () -> () -> {}, () -> true);
  }

  static int positionIn(List<String> order, String name) {
    return order.contains(name) ? order.indexOf(name) : UNORDERED;
  }

  /**
   * The modules of the EAR that this thread deploys; none for another application. Empty on an unknown server.
   *
   * @param refusals gets the reasons why the supervised beans of a module cannot run
   * @throws IllegalStateException if the internals of the server have changed
   */
  static Optional<List<EarModule>> allOf(
      ClassLoader application, Collection<Class<?>> supervised, Consumer<Throwable> refusals) {
    if (WildFlyServices.isServerOf(application)) {
      return Optional.of(new WildFlyDeployment(application).modules());
    } else if (LibertyModules.isServerOf(application)) {
      return Optional.of(LibertyModules.current());
    }
    return GlassFishModules.isServerOf(application)
        ? GlassFishModules.current(application, supervised, refusals)
        : Optional.empty();
  }

  @SuppressWarnings("ReferenceEquality")
  boolean has(Class<?> type) {
    return type.getClassLoader() == loader && contains.test(type);
  }

  /** Runs a task on this thread, with the JNDI names and the class loader of the module. */
  void enter(Runnable task) {
    Thread thread = Thread.currentThread();
    ClassLoader outer = thread.getContextClassLoader();
    thread.setContextClassLoader(loader);
    try {
      naming.execute(task);
    } finally {
      thread.setContextClassLoader(outer);
    }
  }
}
