/** State formats 2 to 4: a self-describing tree and its CBOR encoding. Needs no class of the application. */
@NullMarked
package io.supervised.engine.codec.tree;

import org.jspecify.annotations.NullMarked;
