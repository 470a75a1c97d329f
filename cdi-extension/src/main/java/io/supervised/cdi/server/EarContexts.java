package io.supervised.cdi.server;

import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Assigns the classes of an EAR to the contexts of their modules. Thread-safe. */
final class EarContexts {

  private final List<ModuleContexts> modules;
  private final Optional<ModuleContexts> main;
  private final Map<Class<?>, Optional<ModuleContexts>> owners = new ConcurrentHashMap<>();

  EarContexts(List<EarModule> all, Collection<Class<?>> supervised) {
    modules = all.stream()
        .sorted(
            Comparator.comparing((EarModule module) -> supervised.stream().noneMatch(module::has))
                .thenComparingInt(EarModule::position)
                .thenComparing(module -> !module.web())
                .thenComparing(EarModule::name))
        .map(ModuleContexts::new)
        .toList();
    main = modules.stream().findFirst();
  }

  List<ModuleContexts> modules() {
    return modules;
  }

  /** The module in which the node and the beans of the libraries run; empty outside an EAR. */
  Optional<ModuleContexts> main() {
    return main;
  }

  /** The module whose JNDI names this thread has. The class loader does not tell, since Open Liberty wraps and shares it. */
  Optional<EarModule> ofThisThread() {
    return main.flatMap(any -> ServerContexts.moduleName())
        .flatMap(name -> modules.stream().filter(each -> each.isBoundAs(name)).findFirst())
        .map(ModuleContexts::module);
  }

  /** Empty for the class of a library. */
  Optional<ModuleContexts> ownerOf(Class<?> type) {
    return modules.isEmpty()
        ? Optional.empty()
        : owners.computeIfAbsent(
            type,
            unknown -> modules.stream().filter(each -> each.module().has(type)).findFirst());
  }
}
