/** A REST application with logins, roles and Bean Validation. */
@NullMarked
package io.supervised.tck.shop;

import org.jspecify.annotations.NullMarked;
