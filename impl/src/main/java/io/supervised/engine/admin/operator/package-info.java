/** Executes the admin endpoint's requests on other nodes: node facts, call metrics, timers, and reading or replacing a state. */
@NullMarked
package io.supervised.engine.admin.operator;

import org.jspecify.annotations.NullMarked;
