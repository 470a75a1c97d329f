/** The main module of an EAR with several modules. */
@NullMarked
package io.supervised.tck.modules.office;

import org.jspecify.annotations.NullMarked;
