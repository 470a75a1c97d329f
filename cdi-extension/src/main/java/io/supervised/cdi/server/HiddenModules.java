package io.supervised.cdi.server;

import io.supervised.engine.base.reflect.Reflection;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** What the class loaders of the supervised beans show of the modules, on a server that does not list them. */
final class HiddenModules {

  private HiddenModules() {}

  /**
   * One module for each class loader of these beans, named after its first bean. The loader of this library and its
   * parents stand for the lib folder. Without the Servlet API there is no server, and so no module.
   */
  static List<EarModule> of(Collection<Class<?>> supervised) {
    Map<ClassLoader, EarModule> modules = new LinkedHashMap<>();
    supervised.stream()
        .sorted(Comparator.comparing(Class::getName))
        .filter(bean -> isOfModule(bean.getClassLoader()))
        .forEach(bean -> modules.computeIfAbsent(
            bean.getClassLoader(),
            loader -> new EarModule(
                "with " + bean.getName(), false, loader, type -> true, Runnable::run)));
    return List.copyOf(modules.values());
  }

  private static boolean isOfModule(ClassLoader loader) {
    return Stream.iterate(
                HiddenModules.class.getClassLoader(), Objects::nonNull, ClassLoader::getParent)
            .noneMatch(loader::equals)
        && Reflection.findClass("jakarta.servlet.ServletContext", loader).isPresent();
  }
}
