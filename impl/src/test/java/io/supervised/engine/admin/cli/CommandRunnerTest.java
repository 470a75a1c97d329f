package io.supervised.engine.admin.cli;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.supervised.engine.admin.http.AdminRouteTable;
import io.supervised.engine.admin.http.AdminServer;
import io.supervised.engine.admin.http.HttpRoute;
import io.supervised.engine.admin.http.Permission;
import io.supervised.engine.admin.http.Response;
import io.supervised.engine.cluster.tls.PemFiles;
import io.supervised.engine.cluster.tls.ReloadingContext;
import io.supervised.engine.cluster.tls.ServerCertificate;
import io.supervised.engine.cluster.tls.TestCertificateAuthority;
import io.supervised.engine.node.options.AdminOptions;
import io.supervised.engine.testing.TestPorts;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The command line against a server that records what it is asked to do. */
class CommandRunnerTest {

  private static final String TOKEN = "only-for-operators";

  private final List<Map<String, String>> received = new CopyOnWriteArrayList<>();
  private final ByteArrayOutputStream output = new ByteArrayOutputStream();
  private final PrintStream out = new PrintStream(output, true, UTF_8);
  private final AdminRouteTable routes = new AdminRouteTable();
  private AdminServer server;

  private void start(Optional<SSLContext> tls) throws IOException {
    HttpRoute recording = request -> {
      received.add(request.parameters());
      return Response.of(Map.of("done", false));
    };
    routes.post("/api/children/{name}/terminate", recording);
    routes.post("/api/drain", recording, "wait");
    routes.get("/api/children", Permission.READ, recording);
    routes.get("/api/token", Permission.TOKEN, request -> Response.of(true));
    server = new AdminServer(
        new AdminOptions(TestPorts.draw(), "127.0.0.1", Optional.of(TOKEN), false),
        tls,
        routes,
        getClass().getClassLoader(),
        () -> 0);
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private int run(String... words) {
    return CommandRunner.run(
        false,
        out,
        out,
        Stream.concat(
                Stream.of(
                    "--url=" + server.url().replace("127.0.0.1", "localhost"), "--token=" + TOKEN),
                Stream.of(words))
            .toArray(String[]::new));
  }

  @ParameterizedTest
  @CsvSource({
    "terminate x --help, 0, Usage",
    "--help terminate x, 0, Usage",
    "terminate -h, 0, Usage",
    "--version, 0, supervised",
    "terminate x --dry-run, 2, --dry-run",
    "terminate x --follow, 2, --follow",
    "terminate x other, 2, other",
    "terminat x, 2, terminat",
    "drain --node=b, 2, --node",
    "drain n2, 2, n2",
    "drain --timeout=5s, 2, --wait",
    "drain --wait --timeout=5, 2, 30s",
    "health readiness, 2, readiness",
    "drain --url=localhost:1, 2, http://",
    "drain --tokn=" + TOKEN + ", 2, --tokn",
    "drain --tokn " + TOKEN + ", 2, --tokn",
    "drain --url --token=" + TOKEN + ", 2, --url"
  })
  void help_and_mistakes_send_nothing(String line, int exitCode, String named) throws IOException {
    start(Optional.empty());
    assertThat(run(line.split(" "))).isEqualTo(exitCode);
    assertThat(output.toString(UTF_8)).doesNotContain(TOKEN);
    assertThat(output.toString(UTF_8).lines()).first().asString().contains(named);
    assertThat(received).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {".", "..", "--x", "--help", "@pom.xml", "status", "a/b c+d%?#", "\"é\""})
  void any_name_arrives_unchanged(String name) throws IOException {
    start(Optional.empty());
    assertThat(run("terminate", "--", name)).isZero();
    assertThat(received).containsExactly(Map.of("name", name));
  }

  @ParameterizedTest
  @CsvSource({"stauts, status", "terminat x, terminate", "drain --wiat, --wait"})
  void a_slip_gets_a_suggestion_instead_of_the_usage(String line, String meant) throws IOException {
    start(Optional.empty());
    assertThat(run(line.split(" "))).isEqualTo(ExitCodes.USAGE);
    assertThat(output.toString(UTF_8).lines())
        .singleElement()
        .asString()
        .contains("'" + meant + "'?");
    assertThat(received).isEmpty();
  }

  @Test
  void a_word_that_resembles_no_command_gets_the_usage() throws IOException {
    start(Optional.empty());
    assertThat(run("xyzzy")).isEqualTo(ExitCodes.USAGE);
    assertThat(output.toString(UTF_8)).contains("Usage").doesNotContain("did you mean");
  }

  @Test
  void options_may_precede_the_command_and_have_separate_values() throws IOException {
    start(Optional.empty());
    assertThat(run("--limit=5", "children", "--node", "drain")).isZero();
    assertThat(received).containsExactly(Map.of("limit", "5", "node", "drain"));
  }

  @Test
  void an_unfinished_drain_fails_only_a_command_that_waits() throws IOException {
    start(Optional.empty());
    assertThat(run("drain")).isZero();
    assertThat(run("drain", "--wait", "--timeout=5s")).isEqualTo(ExitCodes.FAILED);
    assertThat(received).containsExactly(Map.of(), Map.of("wait", "PT5S"));
  }

  @Test
  void streams_arrive_whole_or_fail() throws IOException {
    byte[] content = new byte[3_000_000];
    routes.post("/copy", request -> {
      byte[] body = request.body().readAllBytes();
      return Response.stream("application/octet-stream", copy -> copy.write(body));
    });
    routes.post("/refuse", request -> Response.error(409, "not empty"));
    routes.get(
        "/broken",
        Permission.TOKEN,
        request -> Response.stream("application/octet-stream", part -> {
          part.write(content);
          part.close();
          throw new IOException("disk");
        }));
    start(Optional.empty());
    RootCommand options = new RootCommand(false, System.in, out, out);
    options.url = server.url();
    options.token = TOKEN;
    AdminClient client = new AdminClient(options);
    assertThat(
            client.upload(Target.of("copy"), new ByteArrayInputStream(content)).readAllBytes())
        .isEqualTo(content);
    assertThatThrownBy(() -> client.upload(Target.of("refuse"), new ByteArrayInputStream(content)))
        .hasMessageContaining("not empty");
    assertThatThrownBy(() -> client.download(Target.of("broken")).readAllBytes())
        .isInstanceOf(IOException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"--json", "--limit=1000"})
  void following_events_continues_after_the_last_one_and_reports_a_gap(String option)
      throws IOException {
    routes.get("/api/events", Permission.READ, request -> {
      received.add(request.parameters());
      Map<String, Object> event = new LinkedHashMap<>();
      event.put("number", 12);
      event.put("detail", "rejected {\"number\":471100}\u2028471100");
      return received.size() == 1 ? Response.of(List.of(event)) : Response.error(503, "enough");
    });
    start(Optional.empty());
    run("events", "--follow", "--after=4", option);
    assertThat(received).extracting(query -> query.get("after")).containsExactly("4", "12");
    assertThat(output.toString(UTF_8)).startsWith("7 events");
  }

  @Test
  void a_name_may_be_given_as_a_table_prints_it() throws IOException {
    start(Optional.empty());
    run("terminate", "a\\u{200C}b");
    assertThat(received).containsExactly(Map.of("name", "a\u200cb"));
  }

  @Test
  @Tag("slow")
  void https_needs_a_trusted_certificate_and_follows_its_renewal(@TempDir Path folder)
      throws Exception {
    PemFiles files = filesOfNewAuthority(folder);
    start(Optional.of(
        new ReloadingContext(ServerCertificate.pem(files.certificate(), files.key()), "a", "keys")
            .delegatingContext()));
    assertThat(run("drain")).isEqualTo(ExitCodes.UNREACHABLE);
    assertThat(received).isEmpty();
    assertThat(run("drain", "--cacert=" + files.trust())).isZero();
    filesOfNewAuthority(folder);
    await().atMost(SOON).until(() -> run("drain", "--cacert=" + files.trust()) == ExitCodes.OK);
  }

  private static PemFiles filesOfNewAuthority(Path folder) throws Exception {
    TestCertificateAuthority authority = new TestCertificateAuthority("company");
    return authority.files(
        folder,
        authority.issue(
            "localhost", TestCertificateAuthority.pair("EC"), TestCertificateAuthority.A_DAY));
  }
}
