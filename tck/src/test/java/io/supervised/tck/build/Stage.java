package io.supervised.tck.build;

import static io.supervised.tck.build.TestMethod.ROOT;
import static io.supervised.tck.build.TestMethod.element;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPathConstants;
import javax.xml.xpath.XPathExpressionException;
import javax.xml.xpath.XPathFactory;
import org.junit.platform.engine.TestTag;
import org.junit.platform.launcher.tagexpression.TagExpression;
import org.w3c.dom.Document;
import org.w3c.dom.NodeList;

/**
 * A Maven run of {@code .ci/run} or {@code .ci/full}.
 *
 * @param tags a JUnit tag expression
 */
record Stage(String name, String tags, List<String> modules, List<String> arguments) {

  /** The quick tests, as {@code pom.xml} defines them, and the rows of {@code .ci/stages}. */
  static List<Stage> all() throws Exception {
    Document pom = DocumentBuilderFactory.newInstance()
        .newDocumentBuilder()
        .parse(ROOT.resolve("pom.xml").toFile());
    String slow = texts(pom, "/project/properties/excludedGroups").get(0).replace(',', '|');
    // A plain build does not run the tests of the fault harness.
    List<String> quick = texts(pom, "/project/modules/module[. != 'faults']");
    List<Stage> stages = new ArrayList<>();
    stages.add(new Stage("verify", "!(servers|" + slow + ")", quick, List.of()));
    List<String> modules =
        texts(pom, "/project/modules/module | //profile[id='stage']/modules/module");
    for (String line : Files.readAllLines(ROOT.resolve(".ci/stages"))) {
      if (!line.isBlank() && !line.startsWith("#")) {
        List<String> row = List.of(line.split("\\s+", -1));
        List<String> arguments = row.subList(2, row.size());
        stages.add(new Stage(row.get(0), row.get(1), tested(modules, arguments), arguments));
      }
    }
    return stages;
  }

  /** Only {@code impl} runs its slow tests in a phase that a stage can omit. */
  private static List<String> tested(List<String> modules, List<String> arguments) {
    if (arguments.contains("-pl")) {
      return List.of(arguments.get(arguments.indexOf("-pl") + 1).split(",", -1));
    }
    boolean omitsEngine = arguments.contains("-Dslow-tests.phase=none");
    return modules.stream()
        .filter(module -> !(omitsEngine && module.equals("impl")))
        .toList();
  }

  private static List<String> texts(Document pom, String path) throws XPathExpressionException {
    NodeList nodes = (NodeList)
        XPathFactory.newInstance().newXPath().evaluate(path, pom, XPathConstants.NODESET);
    return IntStream.range(0, nodes.getLength())
        .mapToObj(index -> nodes.item(index).getTextContent())
        .toList();
  }

  boolean isInGate() {
    return name.equals("verify") || name.equals("gate");
  }

  boolean runs(TestMethod test) {
    return test.discoverable()
        && modules.contains(test.module())
        && TagExpression.parseFrom(tags)
            .tagExpressionOrThrow(IllegalArgumentException::new)
            .evaluate(test.tags().stream().map(TestTag::create).toList())
        && test.annotated("Disabled").findAny().isEmpty()
        && test.annotated("EnabledIfSystemProperty")
            .allMatch(condition -> property(element(condition, "named"))
                .anyMatch(value -> value.matches(element(condition, "matches"))));
  }

  /** The value of a system property in the tests, if the stage sets it. */
  Stream<String> property(String key) {
    String option = "-D" + (key.equals("supervised.tck.servers") ? "servers" : key) + "=";
    return arguments.stream()
        .filter(each -> each.startsWith(option))
        .map(each -> each.substring(option.length()));
  }
}
