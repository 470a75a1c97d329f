package io.supervised.engine.admin;

import io.supervised.Supervisor;
import io.supervised.engine.admin.http.AdminRouteTable;
import io.supervised.engine.admin.http.Request;
import io.supervised.engine.admin.http.Response;
import io.supervised.engine.admin.log.AdminLog;
import io.supervised.engine.admin.operator.ClusterOperator;
import io.supervised.engine.call.ChildReference;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.spi.Operable;
import io.supervised.spi.WorkCatalog;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The routes that show the view of an {@link Operable} entity or of an item of a {@link WorkCatalog}, and pass an action to it. */
public record OperableRoutes(
    Supervisor supervisor,
    List<SupervisedBean> beans,
    List<WorkCatalog> catalogs,
    ClusterOperator cluster) {

  public void addTo(AdminRouteTable routes) {
    for (String child : AdminRoutes.CHILD_PATHS) {
      routes.report(child + "/inspect", this::inspect);
      routes.post(child + "/act", this::act, "name", "action");
    }
  }

  /** What a library serves under this name without an entity. It hides an entity of that name. */
  public Optional<Operable> item(String child) {
    return catalogs.stream().flatMap(catalog -> catalog.item(child).stream()).findFirst();
  }

  /** The names of the items that have this id. */
  public List<String> itemsWithId(String id) {
    return catalogs.stream()
        .flatMap(catalog -> catalog.itemsWithId(id).stream())
        .toList();
  }

  /** Decides by the full name, which may begin with that of a supervisor. */
  public boolean isOperable(String child) {
    String local = child.replaceFirst("^[^/]*:", "");
    return beans.stream()
        .filter(bean -> Operable.class.isAssignableFrom(bean.type()))
        .flatMap(bean -> bean.entity().stream())
        .anyMatch(type -> local.startsWith(type.prefix()));
  }

  private Map<String, Object> inspect(Request request) {
    Operable.OperatorView view = operableOf(request).operatorView();
    Map<String, Object> report = new LinkedHashMap<>(view.facts());
    report.put("actions", view.actions());
    report.put("rows", view.rows());
    return report;
  }

  private Response act(Request request) {
    String action = request.required("action");
    List<String> offered = operableOf(request).operatorView().actions();
    if (!offered.contains(action)) {
      throw AdminLog.LOG.notOffered(
          request.required("name"),
          action,
          offered.isEmpty() ? "none" : String.join(", ", offered));
    }
    operableOf(request).performOperatorAction(action);
    cluster.recordAction(request.required("name"), action);
    return Response.of(Map.of("done", true));
  }

  private Operable operableOf(Request request) {
    String child = request.required("name");
    return item(child).orElseGet(() -> entity(child));
  }

  private Operable entity(String child) {
    if (!isOperable(child)) {
      List<String> meant = itemsWithId(child);
      throw AdminLog.LOG.invalid(
          "name",
          child,
          "that of a job, a run or an entity which implements Operable"
              + (meant.isEmpty() ? "" : ", such as " + meant.getFirst()));
    }
    return ((ChildReference<Operable>) supervisor.child(Operable.class, child))
        .existingOnly()
        .proxy();
  }
}
