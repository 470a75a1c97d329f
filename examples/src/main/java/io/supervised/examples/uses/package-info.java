/** Beans for common use cases. Each is a separate application, so the quick start excludes them. */
@NullMarked
package io.supervised.examples.uses;

import org.jspecify.annotations.NullMarked;
