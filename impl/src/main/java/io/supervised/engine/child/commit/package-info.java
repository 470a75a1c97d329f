/** One call, one commit: decides the outcome of a call, holds the checkpoint of an activation, and rolls back or writes its state. */
@NullMarked
package io.supervised.engine.child.commit;

import org.jspecify.annotations.NullMarked;
