/**
 * Units of work across entities. {@link io.supervised.engine.child.unit.UnitProtocol} has the rules, and each activation plays its roles through {@link
 * io.supervised.engine.child.unit.ChildUnits}.
 */
@NullMarked
package io.supervised.engine.child.unit;

import org.jspecify.annotations.NullMarked;
