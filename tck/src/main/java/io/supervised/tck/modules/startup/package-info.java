/** Session beans that call children during the start. */
@NullMarked
package io.supervised.tck.modules.startup;

import org.jspecify.annotations.NullMarked;
