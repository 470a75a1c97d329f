/** Mutually authenticated connections between nodes: with TLS, or on loopback with the secret of their user. */
@NullMarked
package io.supervised.engine.cluster.tls;

import org.jspecify.annotations.NullMarked;
