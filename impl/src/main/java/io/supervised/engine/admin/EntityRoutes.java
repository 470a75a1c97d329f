package io.supervised.engine.admin;

import io.supervised.engine.admin.http.AdminRouteTable;
import io.supervised.engine.admin.http.Permission;
import io.supervised.engine.admin.http.Request;
import io.supervised.engine.admin.http.Response;
import io.supervised.engine.child.bean.EntityType;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.registry.ChildEntry;
import io.supervised.engine.segment.directory.BeanChildren;
import io.supervised.engine.segment.directory.Directory;
import io.supervised.engine.segment.directory.SupervisorScope;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The routes that list the entity types of this node, and the entities of one type, without activating any. */
public final class EntityRoutes {
  private final Directory directory;
  private final Set<String> supervisors;

  /** By the name that precedes the id in a full child name: {@code order}, or {@code eu:order} in a named supervisor. */
  private final Map<String, EntityType> types = new TreeMap<>();

  public EntityRoutes(Directory directory, List<SupervisedBean> beans, Set<String> supervisors) {
    this.directory = directory;
    this.supervisors = supervisors;
    SupervisorScope unnamed = SupervisorScope.unnamed(supervisors);
    Stream.concat(Stream.of(unnamed), supervisors.stream().map(unnamed::named))
        .forEach(scope -> beans.stream()
            .flatMap(bean -> bean.entity().stream())
            .forEach(type -> types.put(scope.prefix() + type.name(), type)));
  }

  public void addTo(AdminRouteTable routes) {
    routes.get(
        "/api/entities", Permission.READ, request -> Response.of(Map.of("types", types.keySet())));
    routes.get("/api/entities/{type}", Permission.READ, request -> Response.of(page(request)));
  }

  private record Row(String id, String child, String state) {}

  private record Page(
      Optional<Long> count, List<Row> entities, boolean more, Optional<String> next) {}

  /** Only the first page has the count, which reads all entities. */
  private Page page(Request request) {
    String name = request.required("type");
    EntityType type = types.get(name);
    if (type == null) {
      throw AdminLog.LOG.invalid("type", name, "one of " + types.keySet());
    }
    SupervisorScope scope = SupervisorScope.of(name, supervisors);
    BeanChildren children = directory.childrenOf(type.name(), scope.prefix() + type.prefix());
    Optional<String> from = request.optional("from");
    return children.page(
        from.orElse(null),
        AdminReports.limit(request.parameters()),
        (child, entry) -> new Row(type.idOf(scope.local(child)), child, state(child, entry)),
        (rows, next) -> new Page(
            from.isEmpty() ? Optional.of(children.count()) : Optional.empty(),
            rows,
            next.isPresent(),
            next));
  }

  private String state(String child, ChildEntry entry) {
    return entry.isPassivated()
        ? PassivatedReport.STATE
        : directory.find(child).map(info -> info.state().name()).orElse(PassivatedReport.STATE);
  }
}
