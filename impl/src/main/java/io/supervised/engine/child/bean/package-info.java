/** The definition of a supervised bean: its policy, its schedules and the factory of its instances. */
@NullMarked
package io.supervised.engine.child.bean;

import org.jspecify.annotations.NullMarked;
