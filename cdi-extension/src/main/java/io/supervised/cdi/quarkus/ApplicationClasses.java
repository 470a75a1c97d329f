package io.supervised.cdi.quarkus;

/** Loads classes with the context class loader: in development and test mode, the loader of this library does not see the application. */
final class ApplicationClasses {

  private ApplicationClasses() {}

  static ClassLoader loader() {
    return Thread.currentThread().getContextClassLoader();
  }

  static boolean isPresent(String name) {
    return loader().getResource(name.replace('.', '/') + ".class") != null;
  }

  static Class<?> load(String name) {
    try {
      return Class.forName(name, false, loader());
    } catch (ClassNotFoundException missing) {
      throw new TypeNotPresentException(name, missing);
    }
  }
}
