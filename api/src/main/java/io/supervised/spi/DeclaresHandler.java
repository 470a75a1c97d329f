package io.supervised.spi;

import java.lang.annotation.Documented;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Marks a library's stereotype with which applications declare a class that implements a {@link Handler} interface. The
 * deployment finds these classes in all modules, and chooses the bean of each for {@link Handlers}. That is the bean which
 * the container would inject for the class, or the class's own if its subclasses make that ambiguous. It may be a stateless
 * session bean, whatever the default scope of the stereotype is.
 *
 * <p>The deployment fails if a handler cannot work, for example because it has no bean or returns before its work has ended.
 */
@Documented
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.ANNOTATION_TYPE)
public @interface DeclaresHandler {

  /** {@return the library's own rules, as a class with a constructor without parameters} It is no bean, and need not be public. */
  Class<? extends Rules> value();

  /** Checks the declarations during the deployment, before any bean exists. */
  interface Rules {

    /**
     * Finds all mistakes.
     *
     * @param declared the classes with the stereotype, by name. They need not implement the library's interface.
     * @param settings gives the value of a configuration key, which then counts as known, and is available from {@link Handlers#setting}
     * @return one message for each mistake. Any message fails the deployment, which lists them with its other findings.
     */
    List<String> problems(List<Class<?>> declared, Function<String, Optional<String>> settings);
  }
}
