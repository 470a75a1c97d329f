/** Maps foreign classes to supported ones and back, with the application's adapters and the built-in ones. Links to no library. */
@NullMarked
package io.supervised.engine.codec.adapter;

import org.jspecify.annotations.NullMarked;
