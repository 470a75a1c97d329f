/**
 * Messages of the node as a whole: joining, leaving, members, and operations on children.
 *
 * <p>Packages with their own messages define them next to their classes; {@code message-ranges.txt} lists all ids.
 */
@NullMarked
package io.supervised.engine.log;

import org.jspecify.annotations.NullMarked;
