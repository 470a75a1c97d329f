package io.supervised.cdi.model;

import static io.supervised.cdi.model.ModelRun.soon;
import static java.util.stream.Collectors.counting;
import static java.util.stream.Collectors.groupingBy;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.DuplicateValueException;
import io.supervised.Entities;
import io.supervised.EntityQuery;
import io.supervised.NoSuchChildException;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/** The part of a {@link ModelRun} that compares the lives of {@link Voucher}s, and the queries for them, with a map. */
final class VoucherRun {
  static final String PREFIX = "voucher/";
  private static final String PASS = "day";

  private final ModelCluster cluster;
  private Map<String, Expected> model = new TreeMap<>();

  /** {@code edition} is empty until a call of the next release has stored the field. */
  private record Expected(int amount, Optional<Integer> edition, Optional<Integer> code) {}

  VoucherRun(ModelCluster cluster) {
    this.cluster = cluster;
  }

  static boolean covers(String child) {
    return child.startsWith(PREFIX) || child.equals("pass/" + PASS);
  }

  private Entities<? extends Voucher> vouchers(int node) {
    return cluster.node(node).entities(cluster.voucherType());
  }

  void perform(Step step) {
    String id = step.child().substring(PREFIX.length());
    int value = step.value();
    Voucher voucher = vouchers(value).get(id);
    switch (step.operation()) {
      case ISSUE -> assertThat(voucher.issue(value)).isEqualTo(add(id, value));
      case ISSUE_IN_VAIN ->
        assertThatThrownBy(() -> voucher.issueInVain(value)).hasMessageEndingWith("rejected");
      case TOP_UP -> callExisting(id, () -> voucher.topUp(value), () -> add(id, value));
      case PASS_ON, PASS_ON_IN_VAIN ->
        passOn(id, value, step.operation() == Step.Operation.PASS_ON_IN_VAIN);
      case REDEEM -> callExisting(id, voucher::redeem, () -> model.remove(id).amount());
      case SLOW_OBSERVER -> replaceWhileObserved(id, value);
      default -> throw new IllegalArgumentException(step.toString());
    }
    if (model.containsKey(id) && step.operation() != Step.Operation.ISSUE_IN_VAIN) {
      label(id, voucher, value % 2);
    }
    checkOne(id, value + 1);
  }

  private void label(String id, Voucher voucher, int code) {
    Expected own = model.get(id);
    Optional<Integer> wanted = Optional.of(code);
    if (!own.code().equals(wanted)
        && model.values().stream().map(Expected::code).anyMatch(wanted::equals)) {
      assertThatThrownBy(() -> voucher.label(code)).isInstanceOf(DuplicateValueException.class);
    } else {
      voucher.label(code);
      model.put(id, new Expected(own.amount(), own.edition(), wanted));
    }
  }

  /** The other voucher is one of the map, or a new one for every third value. */
  private void passOn(String id, int value, boolean inVain) {
    List<String> others = model.keySet().stream()
        .filter(other -> !other.equals(id) && !other.equals("unused"))
        .toList();
    String other =
        others.isEmpty() || value % 3 == 0 ? id + "-gift" : others.get(value % others.size());
    Voucher voucher = vouchers(value).get(id);
    if (inVain) {
      assertThatThrownBy(() -> voucher.passOn(other, value, true)).hasMessageEndingWith("rejected");
    } else {
      assertThat(voucher.passOn(other, value, false)).isEqualTo(add(id, value));
      add(other, value);
    }
    checkOne(other, value + 2);
  }

  private int add(String id, int added) {
    Expected before = model.getOrDefault(id, new Expected(0, Optional.empty(), Optional.empty()));
    Optional<Integer> edition = before.edition().or(() -> edition(id));
    model.put(id, new Expected(before.amount() + added, edition, before.code()));
    return before.amount() + added;
  }

  /** Without a call, it depends on earlier activations whether the state has the field or takes its initial value. */
  private Optional<Integer> edition(String id) {
    return cluster.voucherType() == Voucher.Next.class
        ? vouchers(0).read(id, Voucher.Next.Edition.class).map(Voucher.Next.Edition::edition)
        : Optional.empty();
  }

  private void callExisting(String id, IntSupplier call, IntSupplier expected) {
    if (model.containsKey(id)) {
      assertThat(call.getAsInt()).isEqualTo(expected.getAsInt());
    } else {
      assertThatThrownBy(call::getAsInt).isInstanceOf(NoSuchChildException.class);
    }
  }

  /** No later event of the id overtakes the one whose observer is held, not even that of the next entity. */
  private void replaceWhileObserved(String id, int value) {
    Voucher voucher = vouchers(value).get(id);
    CompletableFuture<Void> successor;
    Notices.HOLD.lock();
    try {
      voucher.publish(Notices.SLOW);
      soon().until(Notices.HOLD::hasQueuedThreads);
      voucher.publish(value);
      voucher.redeem();
      model.remove(id);
      checkOne(id, value + 1);
      checkQueries(value);
      successor =
          vouchers(value).child(id).runAsync(next -> next.publish(value + 1)).toCompletableFuture();
      if (value % 4 == 0) {
        successor.join(); // it takes over the events after a second
      }
    } finally {
      Notices.HOLD.unlock();
    }
    successor.join();
    add(id, 0);
    List<Notices.Notice> fired = Stream.of(Notices.SLOW, value, value + 1)
        .map(item -> new Notices.Notice(PREFIX + id, item))
        .toList();
    soon().untilAsserted(() -> assertThat(Notices.RECORDED).isEqualTo(fired));
    Notices.RECORDED.clear();
  }

  /** Awaits the expiry of the previous pass, and issues one that expires while the cluster changes. */
  void renewPass(int value) {
    Entities<Voucher.Pass> passes = cluster.node(value).entities(Voucher.Pass.class);
    soon().until(() -> passes.read(PASS, Voucher.Amount.class).isEmpty());
    assertThat(passes.ifExists(PASS)).isEmpty();
    assertThat(passes.query().ids()).isEmpty();
    assertThatThrownBy(() -> passes.get(PASS).topUp(1)).isInstanceOf(NoSuchChildException.class);
    assertThat(passes.get(PASS).issue(value + 1)).isEqualTo(value + 1);
  }

  /** Changes, creates and deletes a voucher, and returns an action that undoes this in the map. */
  Runnable changeSome(int value) {
    Map<String, Expected> before = new TreeMap<>(model);
    List<String> ids = List.copyOf(model.keySet());
    for (int at = 0; at < Math.min(2, ids.size()); at++) {
      Step.Operation change = at == 0 ? Step.Operation.TOP_UP : Step.Operation.REDEEM;
      perform(new Step(change, PREFIX + ids.get(at), value + 1));
    }
    perform(new Step(Step.Operation.ISSUE, PREFIX + "late" + value, value));
    return () -> model = before;
  }

  private void checkOne(String id, int node) {
    assertThat(vouchers(node).read(id, Voucher.Amount.class).map(Voucher.Amount::amount))
        .isEqualTo(Optional.ofNullable(model.get(id)).map(Expected::amount));
    assertThat(vouchers(node).ifExists(id).isPresent()).isEqualTo(model.containsKey(id));
  }

  void checkQueries(int value) {
    List<Voucher.Amount> rows = model.entrySet().stream()
        .map(each -> new Voucher.Amount(each.getKey(), each.getValue().amount()))
        .sorted(Comparator.comparingInt(Voucher.Amount::amount))
        .toList();
    EntityQuery all = vouchers(value).query();
    assertThat(all.orderBy("amount").page(Voucher.Amount.class, null, 100).rows())
        .isEqualTo(rows);
    assertThat(vouchers(value).ids()).containsExactlyInAnyOrderElementsOf(model.keySet());
    int bound = rows.isEmpty() ? value : rows.get(value % rows.size()).amount();
    assertThat(all.atMost("amount", bound).sum("amount").intValueExact())
        .isEqualTo(rows.stream()
            .mapToInt(Voucher.Amount::amount)
            .filter(amount -> amount <= bound)
            .sum());
    model.keySet().forEach(id -> checkOne(id, value));
    if (cluster.voucherType() == Voucher.Next.class) {
      checkEditions(all);
    }
  }

  private void checkEditions(EntityQuery all) {
    Map<String, Integer> editions = new HashMap<>();
    model.forEach((id, expected) -> {
      editions.put(id, edition(id).orElseThrow());
      expected.edition().ifPresent(stored -> assertThat(editions).containsEntry(id, stored));
    });
    Map<Integer, Long> counts =
        editions.values().stream().collect(groupingBy(same -> same, counting()));
    assertThat(all.countBy("edition")).isEqualTo(counts);
    counts.forEach(
        (edition, count) -> assertThat(all.equalTo("edition", edition).count()).isEqualTo(count));
  }
}
