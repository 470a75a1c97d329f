/** Entities and beans with units of work and a unique value. The WAR of the order service has them too. */
@NullMarked
package io.supervised.tck.application.unit;

import org.jspecify.annotations.NullMarked;
