/** Turns the commands of users and operators into the decisions of a segment's supervisor. {@code SegmentRegistrar} is the entry point. */
@NullMarked
package io.supervised.engine.segment.registrar;

import org.jspecify.annotations.NullMarked;
