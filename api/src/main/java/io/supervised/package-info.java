/**
 * The application API of Supervised. Declare children with {@link io.supervised.Supervised}, manage
 * them with {@link io.supervised.Supervisor}, and call them through {@link io.supervised.Child} or
 * an injected stub.
 *
 * <p>This package does not depend on the clustering implementation.
 */
@NullMarked
package io.supervised;

import org.jspecify.annotations.NullMarked;
