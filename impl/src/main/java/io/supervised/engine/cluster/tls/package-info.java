/** Encrypted and mutually authenticated connections between nodes. */
@NullMarked
package io.supervised.engine.cluster.tls;

import org.jspecify.annotations.NullMarked;
