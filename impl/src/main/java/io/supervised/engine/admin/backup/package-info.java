/** Backup of a running cluster, its file format, and restore. The format is described in {@code docs/internals/formats.md}. */
@NullMarked
package io.supervised.engine.admin.backup;

import org.jspecify.annotations.NullMarked;
