/** The mailbox of a child: orders the work that is delivered to it, lends it a thread, and tracks the calls that are running. */
@NullMarked
package io.supervised.engine.child.mailbox;

import org.jspecify.annotations.NullMarked;
