/** The routes that list, query and terminate entities. */
@NullMarked
package io.supervised.engine.admin.entity;

import org.jspecify.annotations.NullMarked;
