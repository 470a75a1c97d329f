package io.supervised.tck.server;

import static java.util.stream.Collectors.joining;

import io.supervised.tck.lifetime.Logbook;
import io.supervised.tck.modules.library.ModuleNames;
import io.supervised.tck.modules.library.Resident;
import io.supervised.tck.modules.listener.ShopListener;
import io.supervised.tck.modules.office.OfficeChild;
import io.supervised.tck.modules.shop.ShopChild;
import io.supervised.tck.modules.startup.Opening;
import io.supervised.tck.modules.stock.StockChild;
import io.supervised.tck.modules.stock.Storeman;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** Packs applications whose modules have different values for the same names. */
final class ModuleArchives {

  private static final String CONFIG = "META-INF/microprofile-config.properties";
  private static final String CLASSES = "WEB-INF/classes/";

  private static final String BEANS_XML = """
      <beans xmlns="https://jakarta.ee/xml/ns/jakartaee" version="3.0" bean-discovery-mode="annotated"/>
      """;

  private static final String APPLICATION_XML = """
      <application xmlns="https://jakarta.ee/xml/ns/jakartaee" version="10">
        <initialize-in-order>IN_ORDER</initialize-in-order>
        <module><ejb>stock.jar</ejb></module>
        <module><web><web-uri>shop.war</web-uri><context-root>/NAME-shop</context-root></web></module>
        <module><web><web-uri>office.war</web-uri><context-root>/NAME-office</context-root></web></module>
      </application>
      """;

  static final String WEB_XML = """
      <web-app xmlns="https://jakarta.ee/xml/ns/jakartaee" version="5.0">
        <env-entry>
          <env-entry-name>owner</env-entry-name>
          <env-entry-type>java.lang.String</env-entry-type>
          <env-entry-value>NAME</env-entry-value>
        </env-entry>
      </web-app>
      """;

  private static final String PERSISTENCE_XML = """
      <persistence xmlns="https://jakarta.ee/xml/ns/persistence" version="3.0">
        <persistence-unit name="own">
          <mapping-file>META-INF/NAME-queries.xml</mapping-file>
          <exclude-unlisted-classes>true</exclude-unlisted-classes>
          <shared-cache-mode>NONE</shared-cache-mode>
        </persistence-unit>
      </persistence>
      """;

  private static final String QUERIES_XML = """
      <entity-mappings xmlns="https://jakarta.ee/xml/ns/persistence/orm" version="3.0">QUERIES</entity-mappings>
      """;

  private final Path folder;
  private final List<Path> libraries;

  private final boolean inOrder;
  private final boolean onlyWars;
  private final String main;

  /** Modules that start in order share one persistence unit, because WildFly cannot inject that of a later module into any CDI bean. */
  ModuleArchives(Path folder, List<Path> libraries, Server server, boolean inOrder) {
    this.onlyWars = server.separatesOnlyWars();
    String first = onlyWars ? "shop" : "stock";
    this.main = inOrder && server.revealsModuleOrder() ? first : "office";
    this.inOrder = inOrder;
    this.folder = ServerFiles.made(folder);
    this.libraries = libraries;
  }

  /** Two WARs, an EJB jar and a library. */
  Path ear() throws IOException {
    return ear("modules", List.of(StockChild.class), List.of(ShopChild.class), false);
  }

  /** The same, with settings in the WARs and a persistence unit in the EJB jar on every server. */
  Path earWithIgnoredParts() throws IOException {
    return ear("ignored", List.of(StockChild.class), List.of(ShopChild.class), true);
  }

  /** The same, with components that call children during the start. */
  Path earWithEarlyCalls() throws IOException {
    return ear(
        inOrder ? "ordered" : "early",
        List.of(StockChild.class, Opening.class),
        List.of(ShopChild.class, ShopListener.class),
        false);
  }

  /** Those components in a plain WAR. */
  Path warWithEarlyCalls() throws IOException {
    Path war = folder.resolve("shop.war");
    try (JarFileWriter out = new JarFileWriter(war)) {
      describeWar(out, "shop", "supervised.cluster.name=shop");
      addPackages(out, CLASSES, List.of(Opening.class, ShopListener.class));
      for (Class<?> type : List.of(
          Logbook.class, Resident.class, ModuleNames.class, ShopChild.class, Storeman.class)) {
        addClass(out, CLASSES, type);
      }
      Archives.addAll(libraries, "WEB-INF/lib/", out);
    }
    return war;
  }

  private Path ear(String name, List<Class<?>> stock, List<Class<?>> shop, boolean withIgnored)
      throws IOException {
    // A WAR also sees the file of the EJB jar.
    String settings = "config_ordinal=110" + (withIgnored ? "\nsupervised.cluster.name=other" : "");
    Path ear = folder.resolve(name + ".ear");
    try (JarFileWriter out = new JarFileWriter(ear)) {
      Archives.add(
          "META-INF/application.xml",
          APPLICATION_XML.replace("NAME", name).replace("IN_ORDER", String.valueOf(inOrder)),
          out);
      Archives.addAll(
          List.of(
              ejbJar(stock, !inOrder && (withIgnored || !onlyWars)),
              war("shop", shop, settings),
              war("office", List.of(OfficeChild.class), settings)),
          "",
          out);
      Archives.addAll(List.of(library(name)), "lib/", out);
      Archives.addAll(libraries, "lib/", out);
    }
    return ear;
  }

  private Path library(String cluster) throws IOException {
    Path jar = folder.resolve("library.jar");
    try (JarFileWriter out = new JarFileWriter(jar)) {
      Archives.add("META-INF/beans.xml", BEANS_XML, out);
      Archives.add(
          CONFIG,
          "supervised.cluster.name=" + cluster + "\nonly-wars=" + onlyWars + "\nmain-module="
              + main,
          out);
      if (inOrder) {
        addUnit(out, "", "stock", "shop", "office");
      } else if (onlyWars) {
        addUnit(out, "", "stock"); // which its EJB jar must not have
      }
      addPackages(out, "", List.of(Resident.class));
      addClass(out, "", Logbook.class);
    }
    return jar;
  }

  private Path ejbJar(List<Class<?>> packages, boolean withUnit) throws IOException {
    Path jar = folder.resolve("stock.jar");
    try (JarFileWriter out = new JarFileWriter(jar)) {
      Archives.add("META-INF/beans.xml", BEANS_XML, out);
      if (withUnit) {
        addUnit(out, "", "stock");
      }
      Archives.add(CONFIG, "module=stock", out);
      Archives.add("stock.txt", "stock", out);
      addPackages(out, "", packages);
    }
    return jar;
  }

  private Path war(String name, List<Class<?>> packages, String settings) throws IOException {
    Path war = folder.resolve(name + ".war");
    try (JarFileWriter out = new JarFileWriter(war)) {
      describeWar(out, name, settings);
      addPackages(out, CLASSES, packages);
    }
    return war;
  }

  private static void addUnit(JarFileWriter out, String prefix, String... modules)
      throws IOException {
    String queries = Stream.of(modules)
        .map(module -> "<named-native-query name='" + module
            + "'><query>select 1</query></named-native-query>")
        .collect(joining());
    Archives.add(
        prefix + "META-INF/persistence.xml", PERSISTENCE_XML.replace("NAME", modules[0]), out);
    Archives.add(
        prefix + "META-INF/" + modules[0] + "-queries.xml",
        QUERIES_XML.replace("QUERIES", queries),
        out);
  }

  private void describeWar(JarFileWriter out, String name, String setting) throws IOException {
    Archives.add("up.txt", "up", out);
    Archives.add(CLASSES + name + ".txt", name, out);
    Archives.add("WEB-INF/beans.xml", BEANS_XML, out);
    Archives.add("WEB-INF/web.xml", WEB_XML.replace("NAME", name), out);
    if (!inOrder) {
      addUnit(out, CLASSES, name);
    }
    Archives.add(CLASSES + CONFIG, "module=" + name + "\n" + setting, out);
  }

  private static void addPackages(JarFileWriter out, String prefix, List<Class<?>> members)
      throws IOException {
    for (Class<?> member : members) {
      ClassFiles.besides(member).addTo(out, prefix, file -> true);
    }
  }

  static void addClass(JarFileWriter out, String prefix, Class<?> type) throws IOException {
    ClassFiles.besides(type).addTo(out, prefix, file -> file.contains("/" + type.getSimpleName()));
  }
}
