package io.supervised.tck.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Each promise in docs/reference/guarantees.md is shown by tests, and docs/internals/guarantee-tests.md says by which. */
class PromisesTest {

  private static final String WRITE = "promises.write";
  private static final String COMMAND = "mvn verify -pl tck -am -Dtest=PromisesTest"
      + " -Dsurefire.failIfNoSpecifiedTests=false -D" + WRITE + "=true";

  private final Promises promises = Promises.read();

  PromisesTest() throws IOException {}

  @Test
  void each_promise_is_named_by_a_test_and_no_test_names_another() {
    assertThat(promises.tests().keySet())
        .as(
            "ids in @Proves(\"id: ...\") and @Tag(\"proves:id\"), and rows of docs/reference/guarantees.md")
        .containsExactlyInAnyOrderElementsOf(promises.ids());
  }

  @Test
  void the_page_names_the_tests() throws IOException {
    if (Boolean.getBoolean(WRITE)) {
      promises.write();
    } else {
      assertThat(promises.upToDate())
          .as("docs/internals/guarantee-tests.md is out of date; this writes it: %s", COMMAND)
          .isEqualTo(promises.page());
    }
  }
}
