package io.supervised.spi;

import java.lang.annotation.Annotation;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The {@linkplain DeclaresHandler declared handlers} of all modules of the application, which a library injects. Its own
 * {@code BeanManager} does not see the WARs of an EAR. Thread-safe.
 *
 * <p>Only Supervised implements this interface, and a release can add methods to it.
 */
public interface Handlers {

  /**
   * Code that calls a handler.
   *
   * @param <R> its result
   */
  @FunctionalInterface
  interface Use<R extends @Nullable Object> {

    /**
     * Calls the handler.
     *
     * @param instance implements the {@link Handler} interface. That of a session bean need not have the declared class.
     * @return any result
     * @throws Exception is passed on
     */
    R of(Object instance) throws Exception;
  }

  /**
   * {@return the classes with a stereotype that have a bean on this node, by name}
   *
   * @param stereotype an annotation with {@link DeclaresHandler}
   */
  List<Class<?>> declaredBy(Class<? extends Annotation> stereotype);

  /**
   * {@return the value that a configuration key had at the deployment} It is empty for a key that no {@link DeclaresHandler.Rules} has read.
   *
   * @param key with its prefix
   */
  Optional<String> setting(String key);

  /**
   * {@return the class of the bean that serves a handler} It may be a subclass, such as an alternative in another module.
   *
   * @param handler one of {@link #declaredBy}
   */
  Class<?> beanClassOf(Class<?> handler);

  /**
   * Runs code with an instance of a handler, on this thread and in its present contexts. It first waits until the module of
   * the bean has started. A {@code @Dependent} instance is destroyed afterwards.
   *
   * @param <R> the result
   * @param handler one of {@link #declaredBy}
   * @param use must not retain the instance
   * @return the result of that code
   * @throws Exception that of the code or of the bean's creation, or an {@link InterruptedException} from the wait
   */
  <R extends @Nullable Object> R call(Class<?> handler, Use<R> use) throws Exception;
}
