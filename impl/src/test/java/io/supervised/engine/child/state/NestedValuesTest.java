package io.supervised.engine.child.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.supervised.Keep;
import io.supervised.engine.child.ledger.StoredValues;
import io.supervised.engine.codec.snapshot.Snapshot;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the JSON of a state that keeps encoded values as bytes. */
@Tag("proves:workflow-access")
class NestedValuesTest {

  private static final String PLACEHOLDER = "\"<serialized:encoded byte[]>\"";
  private static final String OTHER_CBOR = "2dn3oWFhAQ==";

  static class Library {
    @Keep
    byte[] encoded = {};

    @Keep
    byte[] plain = Base64.getDecoder().decode(OTHER_CBOR);

    @Keep
    String note = "first";
  }

  private final Release<Library> release = new Release<>(new Library());
  private Snapshot saved;

  @BeforeEach
  void save() throws Exception {
    release.bean.encoded = new StoredValues(Library.class, release.codec).write(List.of("pin"));
    saved = release.take();
  }

  @Test
  void only_encoded_values_are_masked_also_without_the_bean() {
    assertThat(release.show(saved)).contains(PLACEHOLDER, OTHER_CBOR);
    assertThat(StateJson.show(saved)).contains(PLACEHOLDER, OTHER_CBOR);
  }

  @Test
  void an_edit_keeps_the_value_and_cannot_turn_it_into_text() throws Exception {
    release.bean.note = "second";
    assertThat(edited("first", "second").bytes()).isEqualTo(release.take().bytes());
    assertThatIllegalArgumentException().isThrownBy(() -> edited("\"first\"", PLACEHOLDER));
  }

  @Test
  void the_list_of_changes_does_not_show_the_value() {
    List<String> before = new ArrayList<>();
    StateJson.compare(
        saved,
        edited(PLACEHOLDER, "null"),
        release.rules,
        release.codec,
        (field, from, to) -> before.add(from));
    assertThat(before).containsExactly("byte[]");
  }

  private Snapshot edited(String from, String to) {
    return release.parse(release.show(saved).replace(from, to), saved);
  }
}
