package io.supervised.engine.codec;

import static io.supervised.engine.testing.TestTimeouts.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.supervised.FormerNames;
import io.supervised.Keep;
import io.supervised.engine.base.format.GoldenFile;
import io.supervised.engine.child.ledger.StoredValues;
import io.supervised.engine.child.state.Release;
import io.supervised.engine.codec.snapshot.Snapshot;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** An object keeps the fields that a release lacks, wherever that release puts it. */
class CarriedFieldsTest {

  /** A message in which the old release has passed on a place with the zip 0150. */
  private static final String STORED =
      "2dn3gwKC2BhLhABggWV2YWx1ZYDYHITYGFhghQB4NGlvLnN1cGVydmlzZWQuZW5naW5lLmNvZGVjLkNhcnJpZWRGaW"
          + "VsZHNUZXN0JEFkZHJlc3ODZGNpdHljemlwZ2JpbGxpbmeAhvb29mdjYXJyaWVk9mdjYXJyaWVkZE9zbG9kMDE1MNgd"
          + "AL9mdW5pcXVlQP8=";

  static class Address {
    String city;
  }

  @FormerNames("Address")
  static class Place {
    String city = "Oslo";
    String zip;
    Place billing = this;
  }

  static class Customer {
    @Keep
    Address home;
  }

  static class NextCustomer {
    @Keep
    Place home;
  }

  private final Release<Customer> old = new Release<>(new Customer());
  private final StoredValues before = new StoredValues(Customer.class, old.codec);
  private final StoredValues after =
      new StoredValues(NextCustomer.class, new Release<>(new NextCustomer()).codec);
  private boolean rollout = true;

  @BeforeEach
  void enable() {
    old.codec.carried().enable(() -> rollout, type -> {});
  }

  private Address received(String zip) {
    Place place = new Place();
    place.zip = zip;
    return (Address) before.readEvent(after.write(place));
  }

  @Test
  void a_state_takes_the_fields_of_a_new_object_and_retains_them_after_the_rollout()
      throws Exception {
    old.bean.home = received("0150");
    old.restore(old.take());
    old.bean.home = received("0151");
    Snapshot saved = old.take();
    assertThat(old.take().bytes()).isEqualTo(saved.bytes());
    rollout = false;
    assertThat(old.take().bytes()).isEqualTo(saved.bytes());

    Place home = Release.load(saved, new NextCustomer()).home;
    assertThat(home.zip).isEqualTo("0151");
    assertThat(home.billing).isSameAs(home);
  }

  @Test
  void a_single_release_passes_on_no_removed_field() {
    rollout = false;
    assertThat(((Place) after.readEvent(before.write(received("0150")))).zip).isNull();
  }

  @Test
  void only_a_release_that_has_a_carried_field_notices_it_in_a_stored_message() {
    byte[] stored = Base64.getDecoder().decode(STORED);
    List<String> lacking = new ArrayList<>();
    assertThat(((Address) before.readEvent(stored, lacking::addAll)).city).isEqualTo("Oslo");
    assertThat(lacking).isEmpty();
    assertThat(((Place) after.readEvent(stored)).zip).isEqualTo("0150");
  }

  @Test
  void a_message_with_a_carried_field_has_the_released_bytes() {
    GoldenFile released = new GoldenFile("carried-fields");

    released.assertProducedBy(
        Stream.of(GoldenFile.line("message", before.write(received("0150")))));
    assertThat(((Place) after.readEvent(released.bytes("message"))).zip).isEqualTo("0150");
  }

  @Test
  void the_fields_are_released_with_an_object_to_which_they_refer() {
    old.bean.home = received("0150");
    assertThat(old.codec.carried().isActive()).isTrue();
    old.bean.home = null;
    await().atMost(SOON).until(() -> {
      System.gc();
      return !old.codec.carried().isActive();
    });
  }
}
