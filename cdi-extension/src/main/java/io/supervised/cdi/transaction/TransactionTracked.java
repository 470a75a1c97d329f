package io.supervised.cdi.transaction;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.ElementType.TYPE;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import jakarta.enterprise.util.AnnotationLiteral;
import jakarta.interceptor.InterceptorBinding;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/** Binds the {@link TransactionInterceptor}. The extension adds it beside {@code @Transactional}; applications do not use it. */
@InterceptorBinding
@Retention(RUNTIME)
@Target({TYPE, METHOD})
public @interface TransactionTracked {
  /** An instance of the annotation. */
  final class Literal extends AnnotationLiteral<TransactionTracked> implements TransactionTracked {
    private static final long serialVersionUID = 1L;
  }
}
