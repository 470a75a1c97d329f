package io.supervised.engine.base.failure;

import java.lang.reflect.UndeclaredThrowableException;
import java.security.CodeSource;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Tells whether Supervised has created an exception. The class does not tell, because a misuse of the API and a rejection
 * by the application can both be an {@link IllegalStateException}. The stack trace does, and nodes of all releases send it.
 */
final class FailureOrigin {
  private static final String ROOT = "io.supervised.";

  /** A class of each module, by its package below the root. Other archives, such as those of tests, share the packages. */
  private static final Map<String, String> MODULES = Map.of(
      "", "Supervisor",
      "engine.", "ClusterSupervisor",
      "cdi.", "SupervisedRuntime",
      "lock.", "FencedLocks",
      "workflow.", "Workflows");

  private FailureOrigin() {}

  static boolean isLibrary(Throwable failure) {
    boolean onlyWraps = failure instanceof CompletionException
        || failure instanceof ExecutionException
        || failure instanceof UndeclaredThrowableException;
    return !onlyWraps
        && isLibraryClass(creatorOf(failure).orElse(failure.getClass().getName()));
  }

  static boolean hasLibraryClass(Throwable failure) {
    return isLibraryClass(failure.getClass().getName());
  }

  /** Empty without a stack trace. The frames that the codec adds have the classes "remote" and "truncated". */
  private static Optional<String> creatorOf(Throwable failure) {
    try {
      return Stream.of(failure.getStackTrace())
          .map(StackTraceElement::getClassName)
          // A method reference that is passed to orElseThrow leaves no frame of its own.
          .dropWhile(name ->
              name.equals(Optional.class.getName()) && !(failure instanceof NoSuchElementException))
          .findFirst()
          .filter(name -> !name.equals("remote") && !name.equals("truncated"));
    } catch (RuntimeException | Error broken) {
      return Optional.empty();
    }
  }

  static boolean isLibraryClass(String name) {
    if (!name.startsWith(ROOT)) {
      return false;
    }
    String relative = name.substring(ROOT.length());
    String module = relative.substring(0, relative.indexOf('.') + 1);
    String known = MODULES.get(module);
    try {
      return known != null && Objects.equals(archiveOf(name), archiveOf(ROOT + module + known));
    } catch (ClassNotFoundException | LinkageError ofAnotherRelease) {
      return true;
    }
  }

  private static @Nullable CodeSource archiveOf(String name) throws ClassNotFoundException {
    return Class.forName(name, false, FailureOrigin.class.getClassLoader())
        .getProtectionDomain()
        .getCodeSource();
  }
}
