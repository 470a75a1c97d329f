/** Thread pools that run the code of children, and adapters for the managed executors of a server. */
@NullMarked
package io.supervised.engine.child.executor;

import org.jspecify.annotations.NullMarked;
