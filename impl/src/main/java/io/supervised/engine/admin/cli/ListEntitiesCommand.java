package io.supervised.engine.admin.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Lists the entity types, or the entities of one type, optionally by a query. */
@Command(name = "entities", description = "List the entities of a type, active or passivated.")
final class ListEntitiesCommand extends ReportCommand {

  @Parameters(arity = "0..1", description = "The entity type. Default: list the types.")
  @Nullable
  String type;

  @Option(names = "--limit", description = "Page size. Default: 100.")
  @Nullable
  String limit;

  @Option(names = "--from", description = "The value of 'next' on the previous page.")
  @Nullable
  String from;

  @Option(
      names = "--where",
      paramLabel = "CONDITION",
      description =
          "A condition on an indexed field: f=v, f<v, f>v, f^=prefix, or !f for null. Can be repeated. Needs the token.")
  List<String> conditions = new ArrayList<>();

  @Option(
      names = "--order",
      paramLabel = "FIELD",
      description = "Order by an indexed field; --order=-f descends. Needs the token.")
  @Nullable
  String order;

  @Override
  int report() {
    Target target =
        type == null ? Target.of("api", "entities") : Target.of("api", "entities", type);
    if (order != null || !conditions.isEmpty()) {
      target =
          Target.of("api", "entities", Objects.toString(type, ""), "search").with("order", order);
      for (int at = 0; at < conditions.size(); at++) {
        target = target.with("where" + (at + 1), conditions.get(at));
      }
    }
    return print(client().get(target.with("limit", limit).with("from", from)));
  }
}
