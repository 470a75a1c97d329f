/** The simulator of the protocol, and the tests that use it. */
@NullMarked
package io.supervised.engine.core;

import org.jspecify.annotations.NullMarked;
