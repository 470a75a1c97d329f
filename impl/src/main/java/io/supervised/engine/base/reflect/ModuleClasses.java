package io.supervised.engine.base.reflect;

import java.util.Collection;
import java.util.List;

/** Finds the classes of all modules of an EAR, whose own loader does not see those of its WARs. Defines no class. */
public final class ModuleClasses extends ClassLoader {

  private final List<ClassLoader> modules;

  private ModuleClasses(ClassLoader application, List<ClassLoader> modules) {
    super(application);
    this.modules = modules;
  }

  /** A loader that also sees the modules of these classes; the application's own if that sees them all. */
  public static ClassLoader of(ClassLoader application, Collection<Class<?>> types) {
    List<ClassLoader> hidden = types.stream()
        .filter(type -> !type.isPrimitive()
            && Reflection.findClass(type.getName(), application).isEmpty())
        .map(Class::getClassLoader)
        .distinct()
        .toList();
    return hidden.isEmpty() ? application : new ModuleClasses(application, hidden);
  }

  @Override
  protected Class<?> findClass(String name) throws ClassNotFoundException {
    List<Class<?>> found = modules.stream()
        .flatMap(module -> Reflection.findClass(name, module).stream())
        .distinct()
        .toList();
    if (found.size() == 1) {
      return found.get(0);
    }
    throw new ClassNotFoundException(
        found.isEmpty()
            ? name
            : name + " (several modules have a copy; move it to the EAR's lib folder)");
  }
}
