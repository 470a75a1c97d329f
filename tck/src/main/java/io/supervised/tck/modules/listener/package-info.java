/** Components of a WAR that call children during the start. */
@NullMarked
package io.supervised.tck.modules.listener;

import org.jspecify.annotations.NullMarked;
