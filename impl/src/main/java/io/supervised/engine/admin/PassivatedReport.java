package io.supervised.engine.admin;

import io.supervised.PassivatedChild;
import io.supervised.PassivatedPage;
import io.supervised.Supervisor;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Lists passivated children without activating them. They run on no node, so they have only a name and a bean. */
record PassivatedReport(Supervisor supervisor) {

  static final String STATE = "PASSIVATED";

  private static final int SCAN_PAGE = 1_000;

  /** Returns a page, or the first matches if there is a filter, as for other children. */
  Map<String, Object> children(Map<String, String> query, int limit) {
    if (query.containsKey("node")) {
      throw AdminLog.LOG.invalid(
          "node", query.get("node"), "none, since passivated children run on no node");
    }
    if (!query.containsKey("name") && !query.containsKey("bean")) {
      PassivatedPage page = supervisor.passivatedChildren(query.get("from"), limit);
      Map<String, Object> answer = answer(page.children(), page.next().isPresent());
      page.next().ifPresent(next -> answer.put("next", next));
      return answer;
    }
    List<PassivatedChild> found = new ArrayList<>();
    String from = null;
    do {
      PassivatedPage page = supervisor.passivatedChildren(from, SCAN_PAGE);
      page.children().stream().filter(child -> matches(child, query)).forEach(found::add);
      from = page.next().orElse(null);
    } while (from != null && found.size() <= limit);
    return answer(found.stream().limit(limit).toList(), found.size() > limit);
  }

  private static boolean matches(PassivatedChild child, Map<String, String> query) {
    String bean = child.bean().orElse("");
    return bean.equalsIgnoreCase(query.getOrDefault("bean", bean))
        && AdminReports.lowerCase(child.name())
            .contains(AdminReports.lowerCase(query.getOrDefault("name", "")));
  }

  private static Map<String, Object> answer(List<PassivatedChild> children, boolean more) {
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put("children", children.stream().map(PassivatedReport::row).toList());
    answer.put("more", more);
    return answer;
  }

  private static Map<String, Object> row(PassivatedChild child) {
    Map<String, Object> row = new LinkedHashMap<>();
    row.put("child", child.name());
    row.put("bean", child.bean().orElse(""));
    row.put("state", STATE);
    return row;
  }
}
