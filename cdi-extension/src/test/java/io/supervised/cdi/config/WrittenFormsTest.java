package io.supervised.cdi.config;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.Durability;
import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.cluster.peer.LocalDiscovery;
import io.supervised.engine.node.options.Configuration;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The forms in which people write configuration: each works, or is refused with its key, its value and what to give. */
class WrittenFormsTest {

  private static final String MARK = "\uFEFF";

  private final Map<String, String> variables = new HashMap<>();

  @TempDir
  private Path folder;

  private ConfigReader reader(String text) throws IOException {
    return reader(text, StandardCharsets.UTF_8);
  }

  private ConfigReader reader(String text, Charset charset) throws IOException {
    return new Sources(folder.resolve("microprofile-config.properties"), variables)
        .reader(text, charset);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', textBlock = """
      supervised.cluster.name =  shop\\u0020      | supervised.cluster.name=shop
      supervised.cluster.name : shop              | supervised.cluster.name=shop
      supervised.node.labels= a , b,              | supervised.node.labels=a,b
      supervised.transport.hosts= 127.0.0.1 , 127.0.0.1 | supervised.transport.hosts=127.0.0.1
      supervised.registry=DISTRIBUTED             | supervised.registry=distributed
      supervised.partition=Available              | supervised.partition=available
      supervised.call.stuck-after=OFF             | supervised.call.stuck-after=off
      supervised.threads=Platform                 | supervised.threads=platform
      supervised.call.deadline=pt2s               | supervised.call.deadline=PT2S
      supervised.call.deadline=1500ms             | supervised.call.deadline=PT1.5S
      supervised.segments=${UNSET:64}             | supervised.segments=64
      """)
  void is_understood(String written, String meant) throws IOException {
    ConfigReader reader = reader(written);
    Configuration node = reader.node();
    assertThat(reader.problems()).isEmpty();
    assertThat(node)
        .isEqualTo(reader(meant).node())
        .isNotEqualTo(TestSettings.reader(Map.of()).node());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', quoteCharacter = '%', textBlock = """
      supervised.cluster.name="shop"       | quotes
      supervised.cluster.name='shop'       | quotes
      supervised.cluster.name=café         | letters a to z
      supervised.cluster.name=my shop      | letters a to z
      supervised.cluster.name=shop # ours  | letters a to z
      supervised.node.labels="a,b"         | quotes
      supervised.transport.hosts="a","b"   | quotes
      supervised.transport.hosts=a;b       | comma-separated
      supervised.transport.hosts=a b       | comma-separated
      supervised.transport.hosts=http://a  | comma-separated
      supervised.transport.port=17,800     | integer
      supervised.transport.port=17800.0    | integer
      supervised.call.deadline=5M          | ISO-8601
      supervised.call.deadline=5000        | ISO-8601
      supervised.call.stuck-after=none     | or 'off'
      supervised.call.max-bytes=4MB        | integer
      supervised.registry=replicate        | 'replicated' or 'distributed'
      supervised.transport.insecure=yes    | 'true' or 'false'
      supervised.cluster.name=${UNSET}     | ${NAME:value}
      supervised.transport.hosts=${UNSET}  | ${NAME:value}
      supervised.transport.port=1${UNSET}  | ${NAME:value}
      """)
  void is_refused(String line, String expected) throws IOException {
    ConfigReader reader = reader(line);
    reader.node();
    String key = line.substring(0, line.indexOf('='));
    assertThat(reader.problems())
        .isNotEmpty()
        .allSatisfy(
            problem -> assertThat(problem).contains(key + " = '").containsIgnoringCase(expected));
  }

  @Test
  void each_key_takes_quotes_for_a_part_of_the_value() throws IOException {
    Set<String> keys = new TreeSet<>();
    readAll(TestSettings.reader(new Settings() {
      @Override
      public Optional<String> value(String key) {
        keys.add(key);
        return Optional.empty();
      }

      @Override
      public Set<String> keys() {
        return Set.of();
      }
    }));
    keys.remove("supervised.quorum.data-source"); // may have any name
    keys.remove("supervised.transport.bind-address"); // has no effect without hosts
    keys.removeIf(key -> key.endsWith("-password")); // may be any text
    keys.removeIf(key -> key.matches(".*[.](key|trust|certificate|.*-store)")); // need each other
    assertThat(keys).hasSizeGreaterThan(40);
    for (String key : keys) {
      ConfigReader reader = reader(key + "=\"1\"");
      readAll(reader);
      assertThat(reader.problems()).as(key).singleElement().asString().contains(key, "the quotes");
    }
  }

  private static void readAll(ConfigReader reader) {
    reader.node();
    reader.instances("cart", Object.class, 1);
    reader.everyNode("cart", Object.class, false);
    reader.autoStart("cart", Object.class, true);
    reader.policy("cart", Object.class, BeanPolicy.DEFAULT, false);
    reader.durability("cart", Object.class, Durability.HANDOFF);
    reader.saveEvery("cart", Duration.ofSeconds(1));
  }

  @Test
  void an_empty_value_of_an_ordinary_key_counts_as_none_and_is_told() throws IOException {
    ConfigReader reader = reader("supervised.call.deadline=\nsupervised.node.name=${UNSET:}");
    assertThat(ConfigReaderTest.warnings(reader::node))
        .singleElement()
        .asString()
        .startsWith("SUPV00304: The key 'supervised.call.deadline'");
    assertThat(reader.problems()).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "data-source",
        "store.path",
        "store.data-source",
        "transport.hosts",
        "transport.dns",
        "transport.data-source",
        "transport.secret",
        "transport.secret-file",
        "transport.tls.certificate",
        "admin.token",
        "cluster.name"
      })
  void an_empty_value_that_selects_data_members_or_credentials_is_refused(String name)
      throws IOException {
    for (String value : List.of("", " ", "${UNSET:}")) {
      ConfigReader reader = reader("supervised." + name + "=" + value);
      reader.node();
      assertThat(reader.problems()).singleElement().asString().contains("SUPV00309", name);
    }
  }

  @Test
  void off_leaves_such_a_key_unset() throws IOException {
    ConfigReader reader = reader(
        "supervised.data-source=${UNSET:off}\nsupervised.transport.hosts=OFF\nsupervised.admin.token=off");
    Configuration node = reader.node();
    assertThat(reader.problems()).isEmpty();
    assertThat(node.cluster().store()).isEmpty();
    assertThat(node.cluster().discovery())
        .isEqualTo(Configuration.defaults().cluster().discovery());
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-16LE", "UTF-16BE"})
  void a_file_in_another_encoding_is_refused(String charset) throws IOException {
    ConfigReader reader = reader(
        MARK + "# ours\r\nsupervised.cluster.name=shop\r\nsupervised.segments=64\r\n",
        Charset.forName(charset));
    reader.node();
    assertThat(reader.problems())
        .singleElement()
        .asString()
        .contains("SUPV00303", "microprofile-config.properties", "UTF-16");
  }

  @Test
  void a_byte_order_mark_changes_neither_the_first_key_nor_its_precedence() throws IOException {
    String file = MARK + "supervised.cluster.name=${UNSET:shop}";
    ConfigReader reader = reader(file);
    assertThat(reader.node().cluster().name()).isEqualTo("shop");
    assertThat(reader.problems()).isEmpty();
    variables.put("SUPERVISED_CLUSTER_NAME", "bank");
    assertThat(reader(file).node().cluster().name()).isEqualTo("bank");
  }

  @ParameterizedTest
  @ValueSource(strings = {MARK + "%prod.", MARK + "  ", "\u00a0"})
  void a_key_that_invisible_characters_hide_is_refused(String before) throws IOException {
    ConfigReader reader = reader(before + "supervised.cluster.name=shop");
    reader.node();
    assertThat(reader.problems()).singleElement().asString().contains("SUPV00303");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "admin.token=hunter2",
        "admin.token=hunter2${UNSET}",
        "admin.tls.key-store-password=hunter2${UNSET}",
        "transport.tls.key=-----BEGIN PRIVATE KEY-----hunter2",
        "transport.secret-file=hunter2/0123456789abcdefghij=",
        "transport.hosts=jdbc:h2:mem:shop;password=hunter2",
        "admin.port=17700 supervised.admin.token=hunter2"
      })
  void a_refused_secret_is_not_printed(String line) throws IOException {
    ConfigReader reader = reader("supervised." + line);
    reader.node();
    assertThat(reader.problems().toString())
        .contains("SUPV00300", Secrets.HIDDEN)
        .doesNotContain("hunter2");
  }

  @Test
  void one_before_a_comment_and_the_line_ends_of_windows_do_no_harm() throws IOException {
    ConfigReader reader =
        reader(MARK + "# ours\r\nsupervised.cluster.name=shop\r\nsupervised.segments=64\r\n");
    assertThat(reader.node())
        .isEqualTo(
            reader("supervised.cluster.name=shop\nsupervised.segments=64").node());
    assertThat(reader.problems()).isEmpty();
  }

  @Test
  void environment_variables_are_known_by_their_own_names() throws IOException {
    variables.put("SUPERVISED_NODE_START_TIMEOUT", "PT5S");
    variables.put("SUPERVISED_BEAN_CART_MAX_RESTARTS", "7");
    variables.put("SUPERVISED_NODE_NAM", "ann");
    variables.put("SUPERVISED_JAVA_OPTS", "-Xmx64m");
    variables.put("SUPERVISED_ADMIN_URL", "http://127.0.0.1:17700");
    variables.put("SUPERVISED_ADMIN_CACERT", "ca.pem");
    variables.put("SUPERVISED_ADMIN_TOKEN", "only-for-operators");
    ConfigReader reader = reader("");
    assertThat(reader.node().cluster().startTimeout()).isEqualTo(Duration.ofSeconds(5));
    assertThat(reader
            .policy("cart", Object.class, BeanPolicy.DEFAULT, false)
            .limit()
            .maxRestarts())
        .isEqualTo(7);
    assertThat(ConfigReaderTest.warnings(reader::checkUnknownKeys)).isEmpty();
    assertThat(reader.problems())
        .singleElement()
        .asString()
        .contains("SUPV00308", "'SUPERVISED_NODE_NAM'", "'SUPERVISED_NODE_NAME'");
  }

  @ParameterizedTest
  @ValueSource(strings = {"SUPERVISED", "SUPERVISED_TRANSPORT"})
  void the_variables_of_a_service_of_kubernetes_are_passed_over(String service) throws IOException {
    variables.put(service + "_SERVICE_HOST", "10.0.0.1");
    variables.put(service + "_SERVICE_PORT", "80");
    variables.put(service + "_SERVICE_PORT_HTTP", "80");
    variables.put(service + "_PORT", "tcp://10.0.0.1:80");
    variables.put(service + "_PORT_80_TCP", "tcp://10.0.0.1:80");
    variables.put(service + "_PORT_80_TCP_PROTO", "tcp");
    variables.put(service + "_PORT_80_TCP_PORT", "80");
    variables.put(service + "_PORT_80_TCP_ADDR", "10.0.0.1");
    ConfigReader reader = reader("supervised.transport.port=20000");
    assertThat(ConfigReaderTest.warnings(() -> {
          assertThat(reader.node().cluster().discovery())
              .isEqualTo(new LocalDiscovery(20_000, Configuration.DEFAULT_RANGE));
          reader.checkUnknownKeys();
        }))
        .isEmpty();
    assertThat(reader.problems()).isEmpty();
  }
}
