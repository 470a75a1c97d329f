/** Carries the caller's identity, MDC entries and application values with calls, and enforces roles. */
@NullMarked
package io.supervised.cdi.context;

import org.jspecify.annotations.NullMarked;
