package io.supervised.engine.testing;

import java.io.IOException;
import java.io.InputStream;

/** A class loader that reloads some of our classes and hides an optional library from them. */
public final class WithoutLibrary extends ClassLoader {

  private final String hiddenPrefix;
  private final String reloadedPrefix;

  /**
   * Creates a child of the tests' class loader.
   *
   * @param hiddenPrefix the name prefix of the hidden classes
   * @param reloadedPrefix the name prefix of the classes that are reloaded without them
   */
  public WithoutLibrary(String hiddenPrefix, String reloadedPrefix) {
    super(WithoutLibrary.class.getClassLoader());
    this.hiddenPrefix = hiddenPrefix;
    this.reloadedPrefix = reloadedPrefix;
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (name.startsWith(hiddenPrefix)) {
      throw new ClassNotFoundException(name);
    }
    Class<?> known = findLoadedClass(name);
    if (known != null || !name.startsWith(reloadedPrefix)) {
      return known == null ? super.loadClass(name, resolve) : known;
    }
    byte[] code = codeOf(name);
    return defineClass(name, code, 0, code.length);
  }

  private byte[] codeOf(String name) throws ClassNotFoundException {
    try (InputStream code = getParent().getResourceAsStream(name.replace('.', '/') + ".class")) {
      if (code == null) {
        throw new ClassNotFoundException(name);
      }
      return code.readAllBytes();
    } catch (IOException unreadable) {
      throw new ClassNotFoundException(name, unreadable);
    }
  }
}
