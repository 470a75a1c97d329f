/** The timers, cron ticks and observed events of a child, which run at most once and take their turn among its calls. */
@NullMarked
package io.supervised.engine.child.timer;

import org.jspecify.annotations.NullMarked;
