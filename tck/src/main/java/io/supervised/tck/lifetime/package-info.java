/** Probes that use the server while their node joins and leaves. Every WAR of {@code ServerTest} and {@code OrderServiceTest} has them. */
@NullMarked
package io.supervised.tck.lifetime;

import org.jspecify.annotations.NullMarked;
