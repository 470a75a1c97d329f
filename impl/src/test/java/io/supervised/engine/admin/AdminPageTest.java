package io.supervised.engine.admin;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.supervised.engine.ClusterSupervisor;
import io.supervised.engine.FaultInjection;
import io.supervised.engine.admin.ShopCluster.Billing;
import io.supervised.engine.admin.ShopCluster.Order;
import io.supervised.engine.admin.ShopCluster.Parcel;
import io.supervised.engine.admin.http.Json;
import io.supervised.engine.jdbc.TestDatabase;
import io.supervised.engine.registry.store.Intercepted;
import io.supervised.engine.testing.TestNodes;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Uses the page in a browser, with markup in names, states and exception messages. Leaves screenshots in {@code target/screenshots}. */
@Tag("processes")
class AdminPageTest {

  private static final String MARKUP = "</textarea><img src=x onerror=alert(1)>&amp;'#?%+";

  private static final Duration LEASE = Duration.ofSeconds(3);

  private final TestDatabase database = new TestDatabase();
  private final ShopCluster cluster = new ShopCluster("admin-page-test");
  private Chromium page;
  private volatile boolean outage;

  @AfterEach
  void stop() throws SQLException {
    outage = false;
    if (page != null) {
      page.close();
    }
    cluster.close();
    database.close();
  }

  @Test
  void an_operator_finds_a_child_repairs_its_state_and_runs_a_timer(@TempDir Path profile)
      throws IOException {
    assumeTrue(Chromium.executable().isPresent(), "needs chromium on the PATH, or -Dchromium=FILE");
    page = new Chromium(profile);
    ClusterSupervisor node = cluster.start("north");
    ClusterSupervisor other = cluster.start("south");
    await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(node, other)));
    Order order = ShopCluster.order(other, "a" + MARKUP);
    order.describe(MARKUP, "4111-1111");
    order.pay(9007199254740993L);
    ShopCluster.passivatedCart(node, "cart-" + MARKUP, 1);
    node.child(Billing.class, "billing").proxy().failWith(MARKUP);

    page.open(node.adminUrl().orElseThrow());
    page.awaitText("#token[open]", "token");
    enterToken();
    page.awaitText("#nodes", "north", "south", "127.0.0.1:", "MiB");
    page.awaitText("#methods", "order.pay");
    page.type("#search input", "<IMG");
    page.awaitText("#results", "a" + MARKUP, "cart-" + MARKUP, "passivated");
    page.click("#results button");
    page.awaitText("#child-name", "a" + MARKUP);

    page.click("#state-show");
    exportState();
    replaceState(order);
    keepEditsAndPlacement();
    page.click("#child form button");
    shareFilters();
    renewToken();
    page.show("schedules");
    runFailingJob();
    pauseAndResumeTimer();
    page.show("overview");
    Parcel parcel = ShopCluster.parcel(other, "parcel-1").proxy();
    resolveParkedReminders(parcel);
    resolveInBulk(parcel);

    await()
        .atMost(SOON)
        .until(
            () -> page.evaluate("document.querySelectorAll('polyline').length").equals("5"));
    check("overview");
    page.resize(390, 800);
    check("phone");
    node.close();
    page.awaitText(".stale #state", "No response");
  }

  @Test
  void a_healthy_cluster_shows_nothing_red_and_a_stopped_database_is_named_first(
      @TempDir Path profile) throws IOException {
    assumeTrue(Chromium.executable().isPresent(), "needs chromium on the PATH, or -Dchromium=FILE");
    page = new Chromium(profile);
    DataSource source = Intercepted.unless(() -> outage, database.source());
    ClusterSupervisor north = cluster.start("north", source, LEASE);
    ClusterSupervisor south = cluster.start("south", source, LEASE);
    await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(north, south)));
    page.open(north.adminUrl().orElseThrow(), ShopCluster.TOKEN);
    page.resize(1440, 2000);
    ShopCluster.order(south, "order-south");
    Order order = ShopCluster.order(north, "order-north");
    // the registry may merge the writes of a short activation, which then leaves no event
    await().atMost(SOON).untilAsserted(() -> {
      ShopCluster.passivatedCart(south, "cart-1", 1);
      assertThat(ShopCluster.command(north, "events")).contains("\"detail\":\"passivated\"");
    });
    assertThatThrownBy(order::cancel).isInstanceOf(IOException.class);

    page.awaitText("#state", "No problems");
    page.awaitText("#methods", "order.cancel");
    page.awaitText(
        "#totals", "Active children\n3", "Passivated children\n1", "Unavailable children\n0");
    page.awaitText("#calls-chart", "completed");
    awaitNothingRed("healthy");
    assertThat(page.awaitText("nav", "Overview")).doesNotContain("Queues", "Workflows");
    page.click("#nodes button");
    page.awaitText("nav [aria-current]", "Children");
    page.evaluate("document.getElementById('filter').reset()");
    page.awaitText("#children", "cart-1");
    awaitNothingRed("children");
    page.show("configuration");
    page.awaitText("#settings", "");
    page.show("events");
    assertThat(page.awaitText("#events", "node up")).doesNotContain("started", "passivated");
    awaitNothingRed("events");
    page.click("#routine");
    page.awaitText("#events", "started", "passivated");
    page.click("#routine");

    outage = true;
    page.awaitText("#problems td", "no-quorum");
    page.awaitText("#summary", "The database is unreachable since");
    page.awaitText("#events", "quorum lost", "supervised.transport.outage-tolerance");
    awaitViewWithoutQuorum("north", "south");
    check("database-down");
    assertOutageIsShownCalmly();
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(ShopCluster.command(north, "beans"))
            .contains("\"passivatedUnavailable\":true"));
    outage = false;
    List.of(north, south).forEach(FaultInjection::crash);
  }

  /** Replaces the reports that would take a long outage under load. */
  private void assertOutageIsShownCalmly() {
    await()
        .atMost(SOON)
        .untilAsserted(() ->
            assertThat(page.awaitText("body", "SQLState")).containsOnlyOnce("connection refused"));
    page.evaluate("""
        const problem = (kind, fact) => ({kind, count: 1, reportedBy: 'north',
          message: `SUPV00000: ${fact}: Connection to db:5432 refused. Check it (SQLState 08001). Advice`});
        const point = at => ({at, p99Millis: 9000, meanMillis: 1,
          callsPerSecond: 0, unansweredPerSecond: 0, failedPerSecond: 0});
        const reports = {
          problems: {problems: [problem('store-failing', 'Cannot write'), problem('discovery-failing', 'No row')]},
          units: {units: [{unit: 'u', status: 'uncommitted', coordinator: 'a', waitingFor: ['b'], seconds: 9}]},
        };
        const realFetch = fetch;
        window.fetch = async (url, options) => {
          const report = reports[String(url).match(/api.(\\w+)/)[1]];
          return report ? Response.json(report) : realFetch(url, options);
        };
        import('./page-charts.js').then(charts => {
          charts.showHistory([point('2030-01-01T00:00Z'), point('2030-01-01T00:01Z')]);
          window.latency = document.getElementById('latency-chart').textContent;
        });
        document.dispatchEvent(new Event('changed'));
        """);
    assertThat(page.awaitText("#problems", "No row: the same error")).containsOnlyOnce("refused");
    assertThat(page.awaitText("#units", "waiting for the store")).doesNotContain("Force");
    await()
        .atMost(SOON)
        .untilAsserted(() -> assertThat(page.evaluate("String(window.latency)")).contains("10 s"));
  }

  @Test
  void a_node_in_a_partition_says_that_it_has_no_quorum_and_what_it_cannot_know(
      @TempDir Path profile) throws IOException {
    assumeTrue(Chromium.executable().isPresent(), "needs chromium on the PATH, or -Dchromium=FILE");
    page = new Chromium(profile);
    ClusterSupervisor north = cluster.start("north", LEASE);
    ClusterSupervisor south = cluster.start("south", LEASE);
    await().atMost(SOON).until(() -> TestNodes.areBalanced(List.of(north, south)));
    ShopCluster.order(north, "order-north");
    ShopCluster.order(south, "order-south");
    page.open(south.adminUrl().orElseThrow(), ShopCluster.TOKEN);
    page.resize(1440, 2000);
    page.show("children");
    page.awaitText("#children", "order-north", "order-south");

    FaultInjection.cutOff(south);
    page.awaitText("#problems td", "no-quorum");
    assertThat(page.awaitText("#summary", "'south' has no quorum")).doesNotContain("database");
    awaitViewWithoutQuorum("south", "north");
    check("partition");
    List.of(north, south).forEach(FaultInjection::crash);
  }

  private void awaitViewWithoutQuorum(String self, String other) {
    page.show("children");
    page.awaitText("#beans", "order\tunknown\tunknown\tunknown");
    page.awaitText("#beans-note", "cannot count");
    page.awaitText("#children", "order\tstopped\t" + self, "order\tunknown\t" + other);
    page.show("overview");
    page.awaitText("#totals", "Active children\nunknown", "Passivated children\nunknown", "≥");
    page.awaitText("#nodes", "no quorum", other + "\tunknown");
  }

  private void awaitNothingRed(String screenshot) throws IOException {
    await().atMost(SOON).untilAsserted(() -> assertThat(redTexts()).isEmpty());
    check(screenshot);
  }

  private String redTexts() {
    return page.evaluate(
        "[...document.querySelectorAll('.bad')].filter(e => e.checkVisibility()).map(e => e.outerHTML).join()");
  }

  private void keepEditsAndPlacement() {
    page.type("#state-json", "edited");
    page.evaluate("window.accepting = confirm; window.confirm = () => false");
    page.click("#child form button");
    page.awaitText("#state-json", "edited");
    page.evaluate("window.confirm = accepting.bind(window)");

    page.evaluate(
        "document.getElementById('target').value = [...document.querySelectorAll('#child-facts dt')].find(label => label.innerText === 'Node').nextSibling.innerText");
    page.click("[data-action=move]");
    page.awaitText("#child-notice", "Nothing has changed");
    page.awaitText("#child-events", "replace the state");
  }

  private void shareFilters() {
    page.evaluate("document.body.replaceChildren(); location = '?view=children&bean=billing'");
    assertThat(page.awaitText("#children", "billing")).doesNotContain("order");
    page.evaluate(
        "(list => (list.value = '', list.dispatchEvent(new Event('input', {bubbles: true}))))(document.querySelector('#filter [name=bean]'))");
    page.awaitText("#children", "order");
    assertThat(page.evaluate("location.search")).isEqualTo("?view=children");
  }

  private void renewToken() {
    page.show("overview");
    page.evaluate(
        "sessionStorage.setItem('token', 'outdated'); document.querySelector('[data-action=resume]').click()");
    page.awaitText("#notice", "no longer accepts the token");
    enterToken();
    page.awaitText("#unlock", "Forget token");
  }

  private void enterToken() {
    page.type("#token input", "wrong");
    page.click("#token .primary");
    page.awaitText("#token-error", "token");
    page.type("#token input", ShopCluster.TOKEN);
    page.click("#token .primary");
  }

  private void exportState() {
    String state = page.awaitText("#state-json", "\"note\": \"" + MARKUP, "9007199254740993");
    assertThat(state).doesNotContain("4111-1111");
    page.click("#state-export");
    await()
        .atMost(SOON)
        .ignoreExceptions()
        .untilAsserted(() -> assertThat(new File(page.downloads()).listFiles())
            .singleElement()
            .satisfies(file -> assertThat(file).hasContent(state)));
  }

  private void replaceState(Order order) throws IOException {
    order.pay(2);
    page.click("#state-replace");
    page.awaitText("#child-notice.bad", "SUPV02207", MARKUP);

    page.click("#state-show");
    page.type(
        "#state-json",
        page.awaitText("#state-json", "9007199254740995")
            .replace("9007199254740995", "9007199254740997")
            .replace("\"note\": \"", "\"note\": \"edited"));
    page.click("#state-preview");
    page.awaitText("#state-changes", "cents", "9007199254740997", "edited" + MARKUP);
    assertThat(order.pay(0)).isEqualTo(9007199254740995L);
    page.click("#state-replace");
    page.awaitText("#child-notice.good", MARKUP);
    assertThat(order.pay(0)).isEqualTo(9007199254740997L);
    check("child");
  }

  private void resolveParkedReminders(Parcel parcel) throws IOException {
    parcel.failWith(MARKUP);
    parcel.remind("expiry", Duration.ofDays(1));
    parcel.remind(MARKUP, Duration.ZERO);
    page.click("#parked button");
    page.awaitText("#child-deliveries", "reminder:" + MARKUP, "parked", "Exception: " + MARKUP);
    check("deliveries");

    parcel.failWith("");
    page.click("#child-deliveries .retry");
    page.awaitText("#child-notice.good", MARKUP);
    await().atMost(SOON).until(() -> parcel.scans().size() == 1);
    page.click("[aria-label='Discard: reminder:expiry']");
    await()
        .atMost(SOON)
        .until(() ->
            page.evaluate("document.getElementById('child-pending').hidden").equals("true"));
    page.click("#child form button");
  }

  private void resolveInBulk(Parcel parcel) throws IOException {
    parcel.failWith("offline");
    parcel.remind("first", Duration.ZERO);
    parcel.remind("second", Duration.ZERO);
    page.awaitText("#parked td.number", "2");
    check("parked");
    selectBean(MARKUP);
    page.click("#parked-retry");
    page.awaitText("#notice.bad", "SUPV02216", MARKUP);

    parcel.failWith("");
    selectBean("parcel");
    page.click("#parked-retry");
    page.awaitText("#notice.good", "retried: 2");
    await().atMost(SOON).until(() -> parcel.scans().size() == 3);

    parcel.failWith("offline");
    parcel.remind("third", Duration.ZERO);
    page.awaitText("#parked td.number", "1");
    page.click("#parked button");
    page.awaitText("#child-deliveries", "reminder:third", "parked");
    page.click("#child-parked-discard");
    page.awaitText("#child-notice.good", "discarded: 1");
    page.click("#child form button");
  }

  /** Needs no focus, because the section is hidden while the only listed child is activated or passivated. */
  private void selectBean(String bean) {
    page.evaluate("document.getElementById('parked-bean').value = " + Json.of(bean));
  }

  private void runFailingJob() {
    page.click("#timers [aria-label='Run now: settle of billing']");
    page.awaitText("#notice.bad", MARKUP);
    page.awaitText("#timers", "IllegalStateException: " + MARKUP);
    page.awaitText("#problems", "scheduled-run-failed", MARKUP);
  }

  private void pauseAndResumeTimer() throws IOException {
    page.click("#timers [aria-label='Pause: refreshRates of billing']");
    page.awaitText("#notice.good", "refreshRates of billing is paused");
    page.click("#timers [aria-label='Pause: settle of billing']");
    page.awaitText("#notice.good", "settle of billing is paused");
    page.awaitText("#timers [aria-label='Resume: settle of billing']", "Resume");
    page.awaitText("#timers", "paused since 2");
    page.evaluate("document.getElementById('timers').scrollIntoView({block: 'center'})");
    check("paused");
    page.click("#timers [aria-label='Resume: settle of billing']");
    page.awaitText("#timers [aria-label='Pause: settle of billing']", "Pause");
  }

  private void check(String screenshot) throws IOException {
    page.screenshot(Path.of("target", "screenshots", screenshot + ".png"));
    assertThat(page.evaluate("document.images.length"))
        .as("elements from markup")
        .isEqualTo("0");
    assertThat(page.evaluate("document.documentElement.scrollWidth <= innerWidth"))
        .as("fits the window")
        .isEqualTo("true");
    assertThat(page.errors()).isEmpty();
  }
}
