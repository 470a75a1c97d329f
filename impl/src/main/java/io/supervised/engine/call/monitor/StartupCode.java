package io.supervised.engine.call.monitor;

import java.lang.reflect.AnnotatedElement;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Recognizes the components that a server runs during the start of an application, by the stack of the current thread. */
public final class StartupCode {

  private StartupCode() {}

  /** Whether this thread runs the {@code @PostConstruct} method of a {@code @Startup} session bean. */
  public static boolean isSessionBean() {
    return hasFrame(StartupCode::isStartupCallback);
  }

  public static boolean isServletListener() {
    return hasFrame(frame -> frame.getMethodName().equals("contextInitialized"));
  }

  private static boolean hasFrame(Predicate<StackWalker.StackFrame> wanted) {
    return StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE)
        .walk(frames -> frames.anyMatch(wanted));
  }

  private static boolean isStartupCallback(StackWalker.StackFrame frame) {
    return has(frame.getDeclaringClass(), "jakarta.ejb.Startup")
        && Stream.of(frame.getDeclaringClass().getDeclaredMethods())
            .anyMatch(method -> method.getName().equals(frame.getMethodName())
                && has(method, "jakarta.annotation.PostConstruct"));
  }

  private static boolean has(AnnotatedElement element, String annotation) {
    return Stream.of(element.getAnnotations())
        .anyMatch(each -> each.annotationType().getName().equals(annotation));
  }
}
