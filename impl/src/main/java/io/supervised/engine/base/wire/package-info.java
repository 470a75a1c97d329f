/** Binary primitives and message channels that several areas share. */
@NullMarked
package io.supervised.engine.base.wire;

import org.jspecify.annotations.NullMarked;
