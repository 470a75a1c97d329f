/** Transfers standard exceptions that cannot be serialized. An optional API is loaded only when one of its exceptions occurs. */
@NullMarked
package io.supervised.cdi.exception;

import org.jspecify.annotations.NullMarked;
