package io.supervised.engine.admin.cli;

import static java.util.Objects.requireNonNull;

import io.supervised.engine.base.database.DatabaseRole;
import io.supervised.engine.jdbc.Dialect;
import io.supervised.engine.jdbc.DialectName;
import io.supervised.engine.jdbc.EntryIndexes;
import io.supervised.engine.jdbc.RoleTables;
import io.supervised.engine.jdbc.Tables;
import org.jspecify.annotations.Nullable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that print a script, and need no cluster. */
final class ScriptCommands {

  private ScriptCommands() {}

  @Command(
      name = "schema",
      description = "Print the SQL that creates all tables, without a cluster.")
  static final class Schema extends Subcommand {

    @Parameters(paramLabel = "DIALECT", description = "One of ${COMPLETION-CANDIDATES}.")
    @Nullable
    DialectName dialectName;

    @Option(
        names = "--upgrade",
        description = "Print the SQL that indexes the store's table of an earlier release.")
    boolean upgrade;

    @Option(
        names = "--queries",
        description = "Print only the SQL that @Indexed fields add to the store's tables.")
    boolean queries;

    @Option(
        names = "--outbox",
        description = "Print only the table that jobs and workflows need in JTA transactions.")
    boolean outbox;

    @Override
    public Integer call() {
      Dialect dialect = requireNonNull(dialectName).dialect();
      if (outbox) {
        return print("-- The nodes can keep running.\n" + Tables.OUTBOX.script(dialect));
      } else if (queries) {
        return print("-- The nodes can keep running.\n" + dialect.scriptForQueries(true));
      } else if (upgrade) {
        return print(
            "-- Run each statement in a transaction of its own. The nodes can keep running.\n"
                + "-- If a statement fails because it has waited a second for a lock, continue with it later.\n"
                + EntryIndexes.script(dialect, true));
      }
      StringBuilder script = new StringBuilder("""
        -- The nodes' database user needs SELECT, INSERT, UPDATE and DELETE on these tables.
        -- If supervised_entry exists without the column status, print this script with --upgrade.
        """);
      for (DatabaseRole role : DatabaseRole.values()) {
        script.append("\n-- For ").append(role.key()).append('\n');
        RoleTables.of(role).all().forEach(table -> script.append(table.script(dialect)));
        if (role == DatabaseRole.STORE) {
          script
              .append(EntryIndexes.script(dialect, false))
              .append("\n-- Only for jobs and workflows in JTA transactions\n")
              .append(Tables.OUTBOX.script(dialect));
          if (dialect.hasIndexTable()) {
            script
                .append("\n-- Only for entities with @Indexed fields\n")
                .append(dialect.scriptForQueries(false));
          }
        }
      }
      return print(script.toString());
    }
  }

  @Command(name = "completion", description = "Print a bash completion script.")
  static final class Completion extends Subcommand {

    @Override
    public Integer call() {
      return print(AutoComplete.bash("supervised", spec().root().commandLine()));
    }
  }
}
