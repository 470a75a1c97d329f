package io.supervised.tck.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.tck.handlers.JobServlet;
import io.supervised.tck.handlers.PlainHandler;
import io.supervised.tck.handlers.StatelessHandler;
import io.supervised.tck.server.Server.MissingException;
import io.supervised.tck.server.kind.Servers;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.opentest4j.TestAbortedException;

/** A plain and a stateless job handler in two WARs of an EAR, or in one WAR on a server that does not separate modules. */
@Tag("servers")
class JobHandlersTest {

  private static final String SETTINGS = "META-INF/microprofile-config.properties";
  private static final String CLUSTER = "supervised.cluster.name=handlers";

  private static final String APPLICATION_XML = """
      <application xmlns="https://jakarta.ee/xml/ns/jakartaee" version="10">
        <module><web><web-uri>shop.war</web-uri><context-root>/shop</context-root></web></module>
        <module><web><web-uri>office.war</web-uri><context-root>/office</context-root></web></module>
      </application>
      """;

  static Stream<Server> servers() {
    return Servers.chosen()
        .filter(server ->
            Stream.of(Check.EJB, Check.TWO_APPLICATIONS).noneMatch(server.limits()::containsKey));
  }

  @ParameterizedTest(name = "{0}", allowZeroInvocations = true)
  @MethodSource("servers")
  void each_handler_runs_in_its_own_module(Server server) throws IOException {
    try {
      server.obtain();
    } catch (MissingException reason) {
      throw new TestAbortedException(reason.getMessage(), reason);
    }
    boolean separates = !server.limits().containsKey(Check.MODULES);
    Path folder = ServerFiles.made(ServerFiles.work().resolve(server.id() + "-handlers"));
    try (ServerCluster cluster = new ServerCluster(server, "-handlers", Archives.libraries())) {
      ServerNode node = cluster.start("a");
      node.deploy(
          separates
              ? ear(folder)
              : war(
                  folder,
                  "shop",
                  Archives.libraries(),
                  PlainHandler.class,
                  StatelessHandler.class));
      String office = separates ? "office" : "shop";

      assertThat(resultOf(node, "shop", PlainHandler.class)).isEqualTo("shop");
      assertThat(resultOf(node, office, StatelessHandler.class))
          .isEqualTo(office + ", rolled back");
    }
  }

  private static String resultOf(ServerNode node, String war, Class<?> handler) {
    String path = war + "/job?" + handler.getName();
    Starting.holds(() -> node.questions().get(path));
    return node.questions().get(path);
  }

  private static Path ear(Path folder) throws IOException {
    Path settings = folder.resolve("settings.jar");
    try (JarFileWriter out = new JarFileWriter(settings)) {
      Archives.add(SETTINGS, CLUSTER, out);
    }
    Path ear = folder.resolve("packed.ear"); // Open Liberty deploys only the names that it knows
    try (JarFileWriter out = new JarFileWriter(ear)) {
      Archives.add("META-INF/application.xml", APPLICATION_XML, out);
      Archives.addAll(
          List.of(
              war(folder, "shop", List.of(), PlainHandler.class),
              war(folder, "office", List.of(), StatelessHandler.class)),
          "",
          out);
      Archives.addAll(List.of(settings), "lib/", out);
      Archives.addAll(Archives.libraries(), "lib/", out);
    }
    return ear;
  }

  private static Path war(Path folder, String name, List<Path> libraries, Class<?>... handlers)
      throws IOException {
    Path war = folder.resolve(name + ".war");
    List<Class<?>> classes =
        Stream.concat(Stream.of(JobServlet.class), Stream.of(handlers)).toList();
    try (JarFileWriter out = new JarFileWriter(war)) {
      Archives.add("WEB-INF/web.xml", ModuleArchives.WEB_XML.replace("NAME", name), out);
      Archives.add("WEB-INF/classes/" + SETTINGS, CLUSTER, out);
      for (Class<?> type : classes) {
        ModuleArchives.addClass(out, "WEB-INF/classes/", type);
      }
      Archives.addAll(libraries, "WEB-INF/lib/", out);
    }
    return war;
  }
}
