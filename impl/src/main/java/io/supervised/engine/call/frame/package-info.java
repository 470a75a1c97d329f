/** The frames that nodes exchange for calls and watches, and their encoding. */
@NullMarked
package io.supervised.engine.call.frame;

import org.jspecify.annotations.NullMarked;
