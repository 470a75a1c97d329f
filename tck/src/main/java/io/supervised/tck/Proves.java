package io.supervised.tck;

import static java.lang.annotation.ElementType.METHOD;
import static java.lang.annotation.RetentionPolicy.RUNTIME;

import java.lang.annotation.Documented;
import java.lang.annotation.Retention;
import java.lang.annotation.Target;

/**
 * The promise that a test proves: its id in {@code docs/reference/guarantees.md}, a colon, and what the test shows of it, for example {@code
 * "takeover: children of a node that leaves run elsewhere"}.
 */
@Documented
@Retention(RUNTIME)
@Target(METHOD)
public @interface Proves {

  String value();
}
