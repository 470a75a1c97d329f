/** Messages of the CDI integration. */
@NullMarked
package io.supervised.cdi.log;

import org.jspecify.annotations.NullMarked;
