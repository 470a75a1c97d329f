package io.supervised.engine.admin;

import io.supervised.PassivatedChild;
import io.supervised.PassivatedPage;
import io.supervised.Supervisor;
import io.supervised.engine.admin.AdminReports.Page;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lists passivated children without activating them. They run on no node, so they have only a name and a bean. */
record PassivatedReport(Supervisor supervisor) {

  static final String STATE = "PASSIVATED";

  private static final int SCAN_PAGE = 1_000;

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
    List<PassivatedChild> found = new ArrayList<>();
    String from = null;
    do {
      PassivatedPage page = supervisor.passivatedChildren(from, SCAN_PAGE);
      page.children().stream().filter(child -> matches(child, query)).forEach(found::add);
      from = page.next().orElse(null);
    } while (from != null && found.size() <= limit);
    return new Page(
        rows(found.stream().limit(limit).toList()), found.size() > limit, Optional.empty());
  }

  private static boolean matches(PassivatedChild child, Map<String, String> query) {
    String bean = child.bean().orElse("");
    return bean.equalsIgnoreCase(query.getOrDefault("bean", bean))
        && AdminReports.lowerCase(child.name())
            .contains(AdminReports.lowerCase(query.getOrDefault("name", "")));
  }

  private static List<?> rows(List<PassivatedChild> children) {
    record Row(String child, String bean, String state) {}
    return children.stream()
        .map(child -> new Row(child.name(), child.bean().orElse(""), STATE))
        .toList();
  }
}
