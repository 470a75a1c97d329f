/**
 * Probes that {@code OrderServiceTest} adds to the WAR of the order service. They observe what the
 * application has no reason to show, such as the result of a call to a chosen node.
 */
@NullMarked
package io.supervised.tck.shop;

import org.jspecify.annotations.NullMarked;
