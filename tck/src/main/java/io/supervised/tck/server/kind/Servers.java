package io.supervised.tck.server.kind;

import io.supervised.tck.application.se.Main;
import io.supervised.tck.server.ApplicationServer;
import io.supervised.tck.server.Check;
import io.supervised.tck.server.Server;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/** All kinds of servers that are known. */
public final class Servers {

  private Servers() {}

  public static List<Server> all() {
    String main = Main.class.getName();
    return List.of(
        new JavaSe("weld-5", "Weld SE 5.1.7.Final", main),
        JavaSe.withoutConfig(
            "weld-5-plain",
            "Weld SE 5.1.7.Final without MicroProfile Config, started in a folder without the right to write",
            main),
        new JavaSe("weld-6", "Weld SE 6.0.5.Final", main),
        new JavaSe("openwebbeans-4", "OpenWebBeans SE 4.1.1", main),
        new JavaSe("helidon-4", "Helidon MP 4.4.0", "io.helidon.microprofile.cdi.Main"),
        new Quarkus(),
        new WildFly("wildfly", "standalone.xml"),
        new WildFly("wildfly-ha", "standalone-ha.xml"),
        new OpenLiberty(),
        new PayaraMicro("payara-micro", false),
        new PayaraMicro("payara-micro-hazelcast", true),
        new GlassFish());
  }

  /**
   * Those that the system property {@code supervised.tck.servers} names, with commas between them; {@code all} are all, and
   * without the property there is none.
   */
  public static Stream<Server> chosen() {
    return namedBy("supervised.tck.servers");
  }

  /** The chosen ones, and those of {@code supervised.tck.further-servers}, which no other test starts. */
  public static Stream<Server> chosenForIntegration() {
    return Stream.concat(chosen(), namedBy("supervised.tck.further-servers"));
  }

  private static Stream<Server> namedBy(String property) {
    String names = System.getProperty(property, "");
    return names.equals("all")
        ? all().stream()
        : Arrays.stream(names.split(",", -1))
            .map(String::trim)
            .filter(name -> !name.isEmpty())
            .map(Servers::named);
  }

  /** Those of them that have a recipe for production. */
  public static Stream<ApplicationServer> chosenApplicationServers() {
    return chosen().filter(ApplicationServer.class::isInstance).map(ApplicationServer.class::cast);
  }

  /** The first of them, if there is one. */
  public static Stream<Server> first() {
    return chosen().limit(1);
  }

  /** The first two of them that deploy a WAR. */
  public static Stream<Server> twoWithServlets() {
    return chosen()
        .filter(
            server -> !server.limits().containsKey(Check.SERVLET) && !(server instanceof Quarkus))
        .limit(2);
  }

  public static Server named(String name) {
    return all().stream()
        .filter(server -> server.id().equals(name))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("no server '" + name + "'; there are "
            + all().stream().map(Server::id).toList()));
  }
}
