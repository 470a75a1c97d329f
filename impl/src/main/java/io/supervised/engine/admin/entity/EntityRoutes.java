package io.supervised.engine.admin.entity;

import io.supervised.Entities;
import io.supervised.Supervisor;
import io.supervised.engine.admin.PassivatedReport;
import io.supervised.engine.admin.http.AdminRouteTable;
import io.supervised.engine.admin.http.Fields.Inline;
import io.supervised.engine.admin.http.Request;
import io.supervised.engine.admin.http.Response;
import io.supervised.engine.admin.log.AdminLog;
import io.supervised.engine.admin.operator.BulkTermination;
import io.supervised.engine.admin.operator.LibraryRules;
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
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The routes that list the entity types of this node, and list or terminate the entities of one type, without activating any. A type that this
 * node lacks is accepted while it has entities.
 */
public final class EntityRoutes {
  private final Directory directory;
  private final Supervisor supervisor;
  private final Predicate<String> termination;
  private final LibraryRules libraries;

  /** By the name that precedes the id in a full child name: {@code order}, or {@code eu:order} in a named supervisor. */
  private final Map<String, ScopedType> types = new TreeMap<>();

  /** An entity type in the supervisor whose names have a prefix. */
  private record ScopedType(String prefix, EntityType type) {

    String idOf(String child) {
      return type.idOf(child.substring(prefix.length()));
    }
  }

  /** The supervisor and the operator's termination see the children of all named supervisors, by their full names. */
  public EntityRoutes(
      Directory directory,
      Supervisor supervisor,
      Predicate<String> termination,
      List<SupervisedBean> beans,
      Set<String> supervisors) {
    this.directory = directory;
    this.supervisor = supervisor;
    this.termination = termination;
    this.libraries = new LibraryRules(beans);
    SupervisorScope unnamed = SupervisorScope.unnamed(supervisors);
    Stream.concat(Stream.of(unnamed), supervisors.stream().map(unnamed::named))
        .forEach(scope -> beans.stream()
            .flatMap(bean -> bean.entity().stream())
            .forEach(type ->
                types.put(scope.prefix() + type.name(), new ScopedType(scope.prefix(), type))));
  }

  public void addTo(AdminRouteTable routes) {
    routes.report(
        "/api/entities",
        request -> Map.of(
            "types",
            types.keySet().stream()
                .filter(name -> request.isSet("internal")
                    || !libraries.isInternal(typeOf(name).type().prefix()))
                .toList()));
    routes.report("/api/entities/{type}", request -> page(request));
    routes.post("/api/entities/{type}/terminate", this::terminate, "confirm", "from", "limit");
  }

  /** The full names of the entities that have this id, unless a child has it as its name. */
  public Optional<List<String>> withId(String id) {
    if (id.isEmpty() || id.length() > Entities.MAX_ID_LENGTH || supervisor.exists(id)) {
      return Optional.empty();
    }
    return Optional.of(types.values().stream()
        .map(scoped -> scoped.prefix() + scoped.type().childName(id))
        .filter(supervisor::exists)
        .toList());
  }

  private record Row(String id, String child, String state) {}

  private record Page(
      Optional<Long> count, List<Row> entities, boolean more, Optional<String> next) {}

  /** Only the first page has the count, which reads all entities. */
  private Page page(Request request) {
    String name = request.required("type");
    ScopedType type = typeOf(name);
    BeanChildren children = childrenOf(name, request);
    Optional<String> from = request.optional("from");
    return children.page(
        from.orElse(null),
        request.limit(),
        (child, entry) -> new Row(type.idOf(child), child, state(child, entry)),
        (rows, next) -> new Page(
            from.isEmpty() ? Optional.of(children.count()) : Optional.empty(),
            rows,
            next.isPresent(),
            next));
  }

  /** Terminates one page, so that a request stays short, and a client that stops also stops the deletion. */
  private Response terminate(Request request) {
    String name = request.required("type");
    if (!request.optional("confirm").equals(Optional.of(name))) {
      throw AdminLog.LOG.notConfirmed(name);
    }
    libraries.checkTermination(new EntityType(name).prefix());
    BeanChildren children = childrenOf(name, request);
    Optional<String> from = request.optional("from");
    record Report(
        @Inline BulkTermination.Result result,
        boolean more,
        Optional<String> next,
        Optional<String> warning) {}
    return Response.of(children.page(
        from.orElse(null),
        request.limit(),
        (child, entry) -> child,
        (names, next) -> new Report(
            BulkTermination.of(names, termination),
            next.isPresent(),
            next,
            libraries.terminationWarning(new EntityType(name).prefix()))));
  }

  /** The supervisor of a removed type may have been removed too, so its name is not checked. */
  private ScopedType typeOf(String name) {
    int start = name.indexOf(':') + 1;
    return types.getOrDefault(
        name, new ScopedType(name.substring(0, start), new EntityType(name.substring(start))));
  }

  /** The first page of a type is refused if that is neither deployed nor has entities. */
  private BeanChildren childrenOf(String name, Request request) {
    ScopedType scoped = typeOf(name);
    EntityType type = scoped.type();
    BeanChildren children = directory.childrenOf(type.name(), scoped.prefix() + type.prefix());
    if (request.optional("from").isEmpty() && !types.containsKey(name) && children.count() == 0) {
      throw AdminLog.LOG.invalid(
          "type", name, "one of " + types.keySet() + ", or a removed type that has entities");
    }
    return children;
  }

  private String state(String child, ChildEntry entry) {
    return entry.isPassivated()
        ? PassivatedReport.STATE
        : directory.find(child).map(info -> info.state().name()).orElse(PassivatedReport.STATE);
  }
}
