package io.supervised.cdi.config;

import java.util.Optional;
import javax.naming.InitialContext;
import javax.naming.NamingException;

/** Finds the name under which the server knows the application. */
final class ApplicationName {

  private ApplicationName() {}

  /** To be called on a thread of the application. Empty outside a Jakarta EE server. */
  @SuppressWarnings("BanJNDI") // the name is a constant of the specification
  static Optional<String> find() {
    try {
      return new InitialContext().lookup("java:app/AppName") instanceof String name
          ? Optional.of(name)
          : Optional.empty();
    } catch (NamingException | RuntimeException | LinkageError notThere) {
      ConfigLog.LOG.trace("the application has no name", notThere);
      return Optional.empty();
    }
  }
}
