/** The messages that several packages of the area {@code admin} use. */
@NullMarked
package io.supervised.engine.admin.log;

import org.jspecify.annotations.NullMarked;
