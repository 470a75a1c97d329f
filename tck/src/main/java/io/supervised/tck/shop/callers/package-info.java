/** Probes that report which user and roles reach a child from each kind of caller. */
@NullMarked
package io.supervised.tck.shop.callers;

import org.jspecify.annotations.NullMarked;
