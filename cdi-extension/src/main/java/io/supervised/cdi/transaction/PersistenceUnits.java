package io.supervised.cdi.transaction;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.net.URLConnection;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/** Compares the data sources of the application's persistence units with that of the store. */
public final class PersistenceUnits {

  private PersistenceUnits() {}

  /**
   * Warns if beans with transactional state cannot share a transaction with any persistence unit. It does not refuse them, because two names
   * can lead to one pool.
   */
  public static void warnOfSeparateStore(
      ClassLoader application, String store, List<String> beans) {
    List<String> units = beans.isEmpty() ? List.of() : jtaDataSourcesOf(application);
    if (!units.isEmpty() && units.stream().noneMatch(unit -> mayBeSame(unit, store))) {
      TransactionLog.LOG.separateStore(beans, store, units);
    }
  }

  /** Whether these loaders have a JTA persistence unit, and each of those names the data source of the store. */
  public static boolean allUse(String store, ClassLoader... loaders) {
    return Stream.of(loaders)
        .flatMap(loader -> jtaDataSourcesOf(loader).stream())
        .map(PersistenceUnits::relative)
        .collect(Collectors.toSet())
        .equals(Set.of(relative(store)));
  }

  private static List<String> jtaDataSourcesOf(ClassLoader loader) {
    List<String> units = new ArrayList<>();
    try {
      for (URL file : Collections.list(loader.getResources("META-INF/persistence.xml"))) {
        units.addAll(jtaDataSourcesIn(file));
      }
      return List.copyOf(units);
    } catch (IOException | SAXException | ParserConfigurationException unreadable) {
      TransactionLog.LOG.debug("The JPA provider reports an invalid persistence.xml", unreadable);
      return List.of();
    }
  }

  private static boolean mayBeSame(String unit, String store) {
    return unit.contains("${") || relative(unit).equals(relative(store));
  }

  private static String relative(String name) {
    return name.replaceFirst("^java:(comp/env)?/?", "");
  }

  private static List<String> jtaDataSourcesIn(URL file)
      throws IOException, SAXException, ParserConfigurationException {
    DocumentBuilderFactory parsers = DocumentBuilderFactory.newDefaultNSInstance();
    parsers.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
    URLConnection connection = file.openConnection();
    connection.setUseCaches(false); // a cached jar stays open after the undeployment
    NodeList units;
    try (InputStream in = connection.getInputStream()) {
      units =
          parsers.newDocumentBuilder().parse(in).getElementsByTagNameNS("*", "persistence-unit");
    }
    List<String> names = new ArrayList<>();
    for (int i = 0; i < units.getLength(); i++) {
      Element unit = (Element) units.item(i);
      NodeList named = unit.getElementsByTagNameNS("*", "jta-data-source");
      if (named.getLength() > 0) {
        names.add(named.item(0).getTextContent().strip());
      } else if (!unit.getAttribute("transaction-type").equals("RESOURCE_LOCAL")) {
        names.add("java:comp/DefaultDataSource");
      }
    }
    return names;
  }
}
