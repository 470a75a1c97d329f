/** A WAR of an EAR with several modules. */
@NullMarked
package io.supervised.tck.modules.shop;

import org.jspecify.annotations.NullMarked;
