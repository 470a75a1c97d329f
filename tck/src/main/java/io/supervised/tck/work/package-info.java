/** An application with a loop, a timer and a long reminder, whose runs are recorded in a folder that all nodes share. */
@NullMarked
package io.supervised.tck.work;

import org.jspecify.annotations.NullMarked;
