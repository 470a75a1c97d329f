/** The command line, a client of the admin endpoint. Each command is a class, nested in a group by subject, that {@link io.supervised.engine.admin.cli.RootCommand} lists. */
@NullMarked
package io.supervised.engine.admin.cli;

import org.jspecify.annotations.NullMarked;
