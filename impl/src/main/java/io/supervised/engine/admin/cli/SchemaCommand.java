package io.supervised.engine.admin.cli;

import io.supervised.engine.base.jdbc.DatabaseRole;
import io.supervised.engine.base.jdbc.Dialect;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "schema", description = "Print the SQL that creates all tables, without a cluster.")
final class SchemaCommand extends Subcommand {

  @Parameters(paramLabel = "DIALECT", description = "One of ${COMPLETION-CANDIDATES}.")
  Dialect dialect = Dialect.STANDARD;

  @Override
  public Integer call() {
    StringBuilder script = new StringBuilder(
        "-- The nodes' database user needs SELECT, INSERT, UPDATE and DELETE on these tables.\n");
    for (DatabaseRole role : DatabaseRole.values()) {
      script.append("\n-- For ").append(role.key()).append('\n');
      role.tables().forEach(table -> script.append(table.script(dialect)));
    }
    return print(script.toString());
  }
}
