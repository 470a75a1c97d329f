/** The library in the lib folder of an EAR with several modules. */
@NullMarked
package io.supervised.tck.modules.library;

import org.jspecify.annotations.NullMarked;
