/** The part of an entry that a holder passes on to its successor: restarts, cron ticks, moves and terminations. It begins with {@code SupervisionHistory}. */
@NullMarked
package io.supervised.engine.registry.history;

import org.jspecify.annotations.NullMarked;
