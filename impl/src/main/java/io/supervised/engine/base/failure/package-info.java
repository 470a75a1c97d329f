/** Tells why something has failed, independently of the text of its exception. Thread-safe. */
@NullMarked
package io.supervised.engine.base.failure;

import org.jspecify.annotations.NullMarked;
