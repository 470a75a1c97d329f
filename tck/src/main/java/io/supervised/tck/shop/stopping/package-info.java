/** Probes whose state is written only while their node stops. They use no data source themselves. */
@NullMarked
package io.supervised.tck.shop.stopping;

import org.jspecify.annotations.NullMarked;
