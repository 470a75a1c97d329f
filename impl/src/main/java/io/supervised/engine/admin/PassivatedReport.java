package io.supervised.engine.admin;

import io.supervised.PassivatedChild;
import io.supervised.PassivatedPage;
import io.supervised.Supervisor;
import io.supervised.engine.admin.AdminReports.Page;
import io.supervised.engine.admin.log.AdminLog;
import io.supervised.engine.segment.directory.PassivatedChildren;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Lists passivated children without activating them. They run on no node, so they have only a name and a bean. */
public record PassivatedReport(Supervisor supervisor, PassivatedChildren passivated) {

  public static final String STATE = "PASSIVATED";

  /** Returns a page, or the first matches if there is a filter, as for other children. */
  Page children(Map<String, String> query, Predicate<String> listed, int limit) {
    if (query.containsKey("node")) {
      throw AdminLog.LOG.invalid(
          "node", query.get("node"), "none, since passivated children run on no node");
    }
    if (!query.containsKey("name") && !query.containsKey("bean")) {
      return page(Optional.ofNullable(query.get("from")), listed, limit);
    }
    String part = AdminReports.lowerCase(query.getOrDefault("name", ""));
    List<PassivatedChild> found = passivated
        .search(
            query.get("bean"),
            name -> listed.test(name) && AdminReports.lowerCase(name).contains(part),
            limit + 1)
        .children();
    return new Page(
        rows(found.stream().limit(limit).toList()), found.size() > limit, Optional.empty());
  }

  private Page page(Optional<String> from, Predicate<String> listed, int limit) {
    List<PassivatedChild> found = new ArrayList<>();
    Optional<String> next = from;
    do {
      PassivatedPage page = supervisor.passivatedChildren(next.orElse(null), limit - found.size());
      page.children().stream().filter(child -> listed.test(child.name())).forEach(found::add);
      next = page.next();
    } while (next.isPresent() && found.size() < limit);
    return new Page(rows(found), next.isPresent(), next);
  }

  private static List<?> rows(List<PassivatedChild> children) {
    record Row(String child, String bean, String state) {}
    return children.stream()
        .map(child -> new Row(child.name(), child.bean().orElse(""), STATE))
        .toList();
  }
}
