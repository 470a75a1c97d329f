/** What enters and leaves the protocol: its inputs, its effects, and the messages between nodes. */
@NullMarked
package io.supervised.engine.core.message;

import org.jspecify.annotations.NullMarked;
