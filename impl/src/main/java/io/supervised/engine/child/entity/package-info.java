/** The life of an entity as its activation sees it: creation, existence, expiry, deletion and succession. */
@NullMarked
package io.supervised.engine.child.entity;

import org.jspecify.annotations.NullMarked;
