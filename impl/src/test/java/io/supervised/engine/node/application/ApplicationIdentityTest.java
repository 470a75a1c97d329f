package io.supervised.engine.node.application;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.FormerNames;
import io.supervised.engine.child.bean.BeanNames;
import io.supervised.engine.child.bean.InstanceFactory;
import io.supervised.engine.child.bean.SupervisedBean;
import io.supervised.engine.segment.placement.BeanLabels;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.example.locks.FencedLock;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("proves:two-applications")
class ApplicationIdentityTest {

  private static final String UNNAMED = "";

  interface Shop {
    class Customer {}
  }

  interface Crm {
    class Customer {}
  }

  interface Moved {
    @FormerNames("io.supervised.engine.node.application.ApplicationIdentityTest$Shop$Customer")
    class Customer {}
  }

  @FormerNames("customer")
  static class Buyer {}

  static class Cart {}

  static class Lead {}

  @Test
  void one_bean_name_with_two_classes_conflicts_in_any_cluster() {
    for (String name : List.of(UNNAMED, "ROOT")) {
      assertThat(conflict(
              app(name, Shop.Customer.class, FencedLock.class),
              app(name, Crm.Customer.class, FencedLock.class),
              true))
          .contains("Shop$Customer", "Crm$Customer");
    }
    assertThat(conflict(
            app("shop", Shop.Customer.class, Cart.class),
            app("crm", Crm.Customer.class, Cart.class),
            true))
        .contains("'customer'");
  }

  @Test
  void built_in_beans_do_not_relate_two_applications() {
    ApplicationIdentity shop = app(UNNAMED, Cart.class, FencedLock.class);
    ApplicationIdentity crm = app(UNNAMED, Lead.class, FencedLock.class);

    assertThat(conflict(shop, crm, false)).contains("[cart]", "[lead]");
    assertThat(conflict(shop, crm, true)).isEmpty();
  }

  @ParameterizedTest
  @ValueSource(strings = {"crm", "shop2", "shop-admin-1.0", "shop-2fa"})
  void differently_named_applications_share_a_class_only_in_a_deliberate_cluster(String other) {
    for (Class<?> shared : List.of(Cart.class, FencedLock.class)) {
      assertThat(conflict(app("shop", shared), app(other, shared), false)).contains(other);
      assertThat(conflict(app("shop", shared), app(other, shared), true)).isEmpty();
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        UNNAMED,
        "shop",
        "shop-1.3.0-SNAPSHOT",
        "shop_v2",
        "shop##002",
        "shop:beta",
        "shop-f3f47849"
      })
  void a_version_is_no_part_of_the_name(String next) {
    assertThat(conflict(app("shop-1.2", Cart.class), app(next, Cart.class), false))
        .isEmpty();
  }

  @Test
  void a_release_may_add_remove_rename_and_move_beans() {
    ApplicationIdentity before = app(UNNAMED, Shop.Customer.class, Cart.class);

    assertThat(conflict(before, app(UNNAMED, Cart.class, Lead.class), false)).isEmpty();
    assertThat(conflict(before, app(UNNAMED, Buyer.class), false)).isEmpty();
    assertThat(conflict(before, app(UNNAMED, Moved.Customer.class), false)).isEmpty();
    assertThat(conflict(
            app("shop-1", Shop.Customer.class, Cart.class),
            app("shop-2", Crm.Customer.class, Cart.class),
            false))
        .isEmpty();
  }

  @Test
  void the_library_of_another_node_is_recognized_without_its_classes() {
    Set<String> labels = new HashSet<>(BeanLabels.of(List.of("gate")));
    labels.add("supervised.class:gate:io.supervised.gate.GateChild");

    assertThat(conflict(new ApplicationIdentity(labels), app("shop", Cart.class), false))
        .isEmpty();
  }

  @Test
  void a_node_without_beans_shares_nothing() {
    assertThat(conflict(app("shop", Cart.class), app("console"), false)).isEmpty();
  }

  @Test
  void only_equal_beans_of_its_own_show_that_an_application_was_renamed() {
    ApplicationIdentity shop = app("shop", Shop.Customer.class, FencedLock.class);
    assertThat(shop.hasSameBeansAs(app("ROOT", Shop.Customer.class))).isTrue();
    assertThat(shop.hasSameBeansAs(app("ROOT", Crm.Customer.class))).isFalse();
    assertThat(shop.hasSameBeansAs(app("ROOT", Shop.Customer.class, Cart.class)))
        .isFalse();
    assertThat(app("shop", FencedLock.class).hasSameBeansAs(app("crm", FencedLock.class)))
        .isFalse();
  }

  @Test
  void an_introduction_carries_more_labels_than_one_text_of_an_inquiry() {
    Introduction sent = new Introduction(
        new ApplicationIdentity(BeanLabels.of(
            IntStream.range(0, 5_000).mapToObj(number -> "bean" + number).toList())),
        true);
    assertThat(sent.toAnswer().values()).allMatch(text -> text.length() <= 65_535 / 3);
    assertThat(Introduction.in(sent.toAnswer())).contains(sent);
    assertThat(Introduction.in(Introduction.NONE)).isEmpty();
  }

  @Test
  void the_marker_keeps_its_format() {
    byte[] sample = """
        supervised.application:my+shop
        supervised.bean:
        supervised.bean:object
        supervised.class:object:java.lang.Object""".getBytes(UTF_8);

    assertThat(ApplicationMarker.decode(sample)).isEqualTo(app("my shop", Object.class));
    assertThat(ApplicationMarker.encode(app("my shop", Object.class))).isEqualTo(sample);
  }

  @Test
  void the_history_of_releases_keeps_its_format() {
    byte[] sample = "9c01d2aa\t1f00e3b7\ncart\torder\ncart".getBytes(UTF_8);
    ReleaseHistory history = new ReleaseHistory(
        List.of("9c01d2aa", "1f00e3b7"), List.of(Set.of("cart", "order"), Set.of("cart")));

    assertThat(ReleaseHistory.decode(sample)).isEqualTo(history);
    assertThat(history.encode()).isEqualTo(sample);
  }

  private static String conflict(
      ApplicationIdentity one, ApplicationIdentity other, boolean deliberate) {
    Optional<String> found = one.conflictWith(other, deliberate);
    assertThat(other.conflictWith(one, deliberate).isPresent())
        .as("both sides agree")
        .isEqualTo(found.isPresent());
    return found.orElse("");
  }

  private static ApplicationIdentity app(String name, Class<?>... types) {
    return ApplicationIdentity.of(
        Optional.of(name).filter(given -> !given.equals(UNNAMED)),
        Stream.of(types)
            .map(type -> SupervisedBean.of(
                BeanNames.identity(type, BeanNames.declared(type, "")),
                type,
                InstanceFactory.of(Object::new)))
            .toList());
  }
}
