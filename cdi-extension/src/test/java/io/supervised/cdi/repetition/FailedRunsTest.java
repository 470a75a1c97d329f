package io.supervised.cdi.repetition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.supervised.AcceptUnsafe;
import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Supervised;
import io.supervised.SupervisedEntity;
import io.supervised.cdi.Application;
import io.supervised.spi.Coordination;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.StringReader;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.stream.Stream;
import org.eclipse.microprofile.faulttolerance.Retry;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Which calls keep the failed run of a retried method outside a unit, on a strict node. */
@Tag("slow")
@Tag("gate")
@Isolated("Fault Tolerance finds only one container in a JVM.")
class FailedRunsTest {

  private static Application application;

  private final Wallet wallet =
      application.supervisor().entities(Wallet.class).get(UUID.randomUUID().toString());

  enum Call {
    PERMIT,
    PERMIT_OF_OTHER_CHILD,
    COMPUTATION,
    READ_ONLY,
    SERVICE,
    CHANGE_THROUGH_SERVICE,
    CHANGE_THROUGH_VIEW
  }

  @Coordination
  @Supervised
  public static class Permits {
    @Keep
    private int granted;

    public void take() {
      granted++;
    }
  }

  @Supervised
  public static class Service {
    @Inject
    Permits permits;

    @Inject
    Entities<Vouchers> vouchers;

    public void takePermit() {
      permits.take();
    }

    public int compute() {
      return Math.max(1, 2);
    }

    public int ask() throws IOException {
      return (int) new StringReader("answer").skip(1);
    }

    @ReadOnly
    public int askReadOnly() throws IOException {
      return ask();
    }

    public void spendVoucher() {
      vouchers.get("all").spend();
    }
  }

  @SupervisedEntity
  public static class Vouchers {
    @Keep
    private NavigableMap<Integer, String> open = new TreeMap<>(Map.of(1, "tea", 2, "cake"));

    public void spend() {
      open.navigableKeySet().pollFirst();
    }
  }

  @SupervisedEntity
  public static class Wallet {
    @Inject
    Permits permits;

    @Inject
    Service service;

    @Inject
    Entities<Vouchers> vouchers;

    @Keep
    private int debits;

    private boolean failed;

    @Retry(retryOn = IOException.class, jitter = 0)
    public void pay(Call call) throws IOException {
      debitAndFailOnce(call);
    }

    @Retry(retryOn = IOException.class, jitter = 0)
    @AcceptUnsafe("SUPV08616")
    public void payKnowingly(Call call) throws IOException {
      debitAndFailOnce(call);
    }

    private void debitAndFailOnce(Call call) throws IOException {
      switch (call) {
        case PERMIT -> permits.take();
        case PERMIT_OF_OTHER_CHILD -> service.takePermit();
        case COMPUTATION -> service.compute();
        case READ_ONLY -> service.askReadOnly();
        case SERVICE -> service.ask();
        case CHANGE_THROUGH_SERVICE -> service.spendVoucher();
        case CHANGE_THROUGH_VIEW -> vouchers.get("all").spend();
      }
      debits++;
      if (!failed) {
        failed = true;
        throw new IOException("The provider does not answer.");
      }
    }

    @ReadOnly
    public int debits() {
      return debits;
    }
  }

  @BeforeAll
  static void start() {
    application = WithFaultTolerance.start(
        true,
        Wallet.class.getClassLoader(),
        Stream.of(Wallet.class, Permits.class, Service.class, Vouchers.class));
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  @ParameterizedTest
  @EnumSource(names = {"PERMIT", "PERMIT_OF_OTHER_CHILD", "COMPUTATION", "READ_ONLY"})
  void a_call_that_coordinates_or_reads_keeps_no_run(Call call) throws IOException {
    wallet.pay(call);
    assertThat(wallet.debits()).isOne();
  }

  @ParameterizedTest
  @EnumSource(names = {"CHANGE_THROUGH_SERVICE", "CHANGE_THROUGH_VIEW"})
  void a_change_of_a_state_keeps_the_run(Call call) throws IOException {
    wallet.pay(call);
    assertThat(wallet.debits()).isEqualTo(2);
  }

  @Test
  void a_child_without_state_that_may_have_acted_fails_the_call() {
    assertThatThrownBy(() -> wallet.pay(Call.SERVICE)).hasMessageStartingWith("SUPV08616");
    assertThat(wallet.debits()).isZero();
  }

  @Test
  void a_method_can_accept_that_such_a_run_is_kept() throws IOException {
    wallet.payKnowingly(Call.SERVICE);
    assertThat(wallet.debits()).isEqualTo(2);
  }
}
