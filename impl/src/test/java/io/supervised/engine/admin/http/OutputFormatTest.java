package io.supervised.engine.admin.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Tests JSON and table output. No client may interpret user-supplied text as markup or commands. */
class OutputFormatTest {

  @Test
  void a_string_cannot_break_out_of_json_or_html() {
    assertThat(Json.of(Map.of("a\"b", List.of("</script>\n\\", 1, true))))
        .isEqualTo("{\"a\\\"b\":[\"\\u003c/script>\\u000a\\\\\",1,true]}");
    assertThat(Json.of("\u00e9\u2028\ud800")).isEqualTo("\"\\u00e9\\u2028\\ud800\"");
  }

  @Test
  void a_record_is_an_object_with_its_present_components_in_order() {
    record Size(int width, Optional<Integer> height) {}
    record Box(
        String name, @Fields.Inline Size size, @Nullable String owner, List<Size> parts) {}
    Box box =
        new Box("a", new Size(2, Optional.of(1)), null, List.of(new Size(3, Optional.empty())));
    assertThat(Json.of(box))
        .isEqualTo("{\"name\":\"a\",\"width\":2,\"height\":1,\"parts\":[{\"width\":3}]}");
    assertThat(TextTable.of(List.of(box.size()))).isEqualTo("width  height\n2           1\n");
  }

  @Test
  void a_table_removes_terminal_control_characters() {
    Map<String, Object> row = new LinkedHashMap<>();
    row.put("child", "x");
    row.put("reason", "\u001b[2Jgone\r\nnext \u202eline\u009b");
    assertThat(TextTable.of(List.of(row))).isEqualTo("child  reason\nx       [2Jgone next  line\n");
  }

  @Test
  void numbers_are_right_aligned_except_in_the_first_column() {
    List<Map<String, Object>> rows = List.of(new LinkedHashMap<>(), new LinkedHashMap<>());
    rows.get(0).put("number", 1);
    rows.get(0).put("calls", 7);
    rows.get(1).put("number", 2);
    rows.get(1).put("calls", 12.5);
    assertThat(TextTable.of(rows)).isEqualTo("number  calls\n1           7\n2        12.5\n");
  }

  @Test
  void fields_and_tables_are_written_one_below_the_other() {
    Map<String, Object> status = new LinkedHashMap<>();
    status.put("cluster", "shop");
    status.put("nodes", List.of(Map.of("node", "a"), Map.of("node", "node-b")));
    assertThat(TextTable.of(status))
        .isEqualTo(String.format("%-12s %s%n%nnodes:%nnode%na%nnode-b%n", "cluster", "shop")
            .replace("\r", ""));
  }

  @Test
  void an_empty_page_says_so() {
    record Report(List<String> silentNodes, List<String> jobs, boolean more) {}
    Report empty = new Report(List.of(), List.of(), false);
    assertThat(TextTable.of(empty)).isEqualToNormalizingWhitespace("jobs none more false");
    assertThat(Json.of(empty)).contains("\"jobs\":[]");
  }

  @Test
  void a_table_escapes_the_invisible_characters_of_a_name() {
    assertThat(TextTable.of(List.of(Map.of("child", "a\u200cb\n"))))
        .isEqualTo("child\na\\u{200C}b\\u{A}\n");
  }

  @Test
  void a_table_prints_sizes_and_durations_with_units_and_json_does_not() {
    Map<String, Object> row = new LinkedHashMap<>();
    row.put("uptimeSeconds", 66L);
    row.put("heapMaxBytes", 384L << 20);
    row.put("meanMillis", 0.25);
    row.put("period", Duration.ofMinutes(90));
    assertThat(TextTable.of(List.of(row)))
        .isEqualToNormalizingWhitespace("uptime heapMax mean period 1m 6s 384 MiB 0.25ms 1h 30m");
    assertThat(Json.of(row)).contains("\"uptimeSeconds\":66,", "\"period\":\"PT1H30M\"");
  }
}
