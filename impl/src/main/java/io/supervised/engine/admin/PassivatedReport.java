package io.supervised.engine.admin;

import io.supervised.PassivatedChild;
import io.supervised.PassivatedPage;
import io.supervised.Supervisor;
import io.supervised.engine.admin.AdminReports.Page;
import io.supervised.engine.admin.log.AdminLog;
import io.supervised.engine.segment.directory.PassivatedChildren;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lists passivated children without activating them. They run on no node, so they have only a name and a bean. */
public record PassivatedReport(Supervisor supervisor, PassivatedChildren passivated) {

  public static final String STATE = "PASSIVATED";

  /** Returns a page, or the first matches if there is a filter, as for other children. */
  Page children(Map<String, String> query, int limit) {
    if (query.containsKey("node")) {
      throw AdminLog.LOG.invalid(
          "node", query.get("node"), "none, since passivated children run on no node");
    }
    if (!query.containsKey("name") && !query.containsKey("bean")) {
      PassivatedPage page = supervisor.passivatedChildren(query.get("from"), limit);
      return new Page(rows(page.children()), page.next().isPresent(), page.next());
    }
    String part = AdminReports.lowerCase(query.getOrDefault("name", ""));
    List<PassivatedChild> found = passivated
        .search(query.get("bean"), name -> AdminReports.lowerCase(name).contains(part), limit + 1)
        .children();
    return new Page(
        rows(found.stream().limit(limit).toList()), found.size() > limit, Optional.empty());
  }

  private static List<?> rows(List<PassivatedChild> children) {
    record Row(String child, String bean, String state) {}
    return children.stream()
        .map(child -> new Row(child.name(), child.bean().orElse(""), STATE))
        .toList();
  }
}
