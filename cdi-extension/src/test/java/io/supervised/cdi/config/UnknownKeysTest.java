package io.supervised.cdi.config;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UnknownKeysTest {

  private final Map<String, String> variables = new HashMap<>();
  private List<String> warnings = List.of();

  @TempDir
  Path folder;

  private List<String> problems(String text) throws IOException {
    ConfigReader reader =
        new Sources(folder.resolve("config.properties"), variables).reader(text, UTF_8);
    reader.node();
    reader.instances("cart", Object.class, 1);
    warnings = ConfigReaderTest.warnings(reader::checkUnknownKeys);
    return reader.problems();
  }

  @ParameterizedTest
  @CsvSource({
    "supervised.datasource, supervised.data-source",
    "supervised.dataSource, supervised.data-source",
    "supervised.data_source, supervised.data-source",
    "supervised-data-source, supervised.data-source",
    "Supervised.Cluster.Name, supervised.cluster.name",
    "supervized.store.path, supervised.store.path",
    "supervised.store.pth, supervised.store.path",
    "supervised.transport.host, supervised.transport.hosts",
    "supervised.bean.cart.instanzes, supervised.bean.cart.instances",
    "supervised.bean.Cart.instances, supervised.bean.cart.instances",
    "supervised.beans.cart.instances, supervised.bean.cart.instances"
  })
  void a_misspelled_key_is_refused_with_its_correction(String written, String meant)
      throws IOException {
    assertThat(problems(written + "=2"))
        .singleElement()
        .asString()
        .contains("SUPV00308", written, meant);
    assertThat(warnings).isEmpty();
  }

  @Test
  void a_key_that_a_lone_carriage_return_truncates_is_refused() throws IOException {
    assertThat(problems("a=b\rsupervised.cluster.name=shop\r"))
        .singleElement()
        .asString()
        .contains("SUPV00308", "supervised.cluster.name");
  }

  @Test
  void the_warning_of_a_key_that_lacks_a_word_names_the_whole_key() throws IOException {
    assertThat(problems("supervised.port-range=5")).isEmpty();
    assertThat(warnings)
        .singleElement()
        .asString()
        .contains("SUPV00301", "supervised.transport.port-range");
  }

  @ParameterizedTest
  @ValueSource(strings = {"supervised.strict", "supervised.context.principal"})
  void the_warning_of_a_key_that_resembles_no_other_suggests_none(String key) throws IOException {
    assertThat(problems(key + "=true")).isEmpty();
    assertThat(warnings).singleElement().asString().contains(key).endsWith("or correct it");
  }

  @ParameterizedTest
  @CsvSource({
    "supervised.hosts=a, supervised.transport.hosts",
    "supervised.dns=shop, supervised.transport.dns",
    "supervised.path=/data, supervised.store.path",
    "supervised.store=/data, supervised.store.path",
    "supervised.jdbc-url=jdbc:postgresql:shop, supervised.data-source"
  })
  void a_key_that_is_meant_to_select_the_store_or_the_discovery_is_refused(
      String line, String meant) throws IOException {
    assertThat(problems(line)).singleElement().asString().contains("SUPV00308", meant);
  }

  @Test
  void a_variable_from_which_the_application_builds_such_a_key_is_accepted() throws IOException {
    variables.put("SUPERVISED_PATH", "/data");
    assertThat(problems("supervised.store.path=${SUPERVISED_PATH}/shop")).isEmpty();
  }

  @Test
  void a_misspelled_variable_is_refused_once() throws IOException {
    variables.put("SUPERVISED_DATASOURCE", "shop");
    assertThat(problems(""))
        .singleElement()
        .asString()
        .contains("SUPV00308", "SUPERVISED_DATA_SOURCE");
  }

  @Test
  void a_variable_in_lower_case_is_in_effect() throws IOException {
    variables.put("supervised_node_start_timeout", "5s");
    assertThat(problems("")).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "supervised.bean.cart2.instances",
        "supervised.bean.card.instances",
        "supervised.of.a.later.release"
      })
  void the_key_of_an_absent_bean_or_another_release_only_warns(String key) throws IOException {
    assertThat(problems(key + "=2")).isEmpty();
    assertThat(warnings).singleElement().asString().contains("SUPV00301", key);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"supervisor.threads", "shop.supervised.threads", "%other.supervised.data-source"})
  void the_keys_of_the_application_and_of_other_profiles_are_left_alone(String key)
      throws IOException {
    assertThat(problems(key + "=2")).isEmpty();
    assertThat(warnings).isEmpty();
  }
}
