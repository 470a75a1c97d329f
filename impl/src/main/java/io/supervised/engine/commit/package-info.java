/** One call, one commit: decides the outcome of a call, holds the checkpoint of an activation, and rolls back or writes its state. */
@NullMarked
package io.supervised.engine.commit;

import org.jspecify.annotations.NullMarked;
