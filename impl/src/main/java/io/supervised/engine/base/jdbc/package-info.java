/** Access to the application's databases, for the few tables that a node keeps in them. */
@NullMarked
package io.supervised.engine.base.jdbc;

import org.jspecify.annotations.NullMarked;
