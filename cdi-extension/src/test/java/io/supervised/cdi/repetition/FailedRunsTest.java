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

/** Which calls keep the failed run of a retried method from being undone, outside a unit and with default settings. */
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
    READ_ONLY,
    READ_OF_READ,
    KEYED,
    SERVICE,
    CHANGE,
    CHANGE_THROUGH_READ_ONLY,
    CHANGE_THROUGH_TWO_READS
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

    @ReadOnly
    public void takePermit() {
      permits.take();
    }

    public int ask() throws IOException {
      return (int) new StringReader("answer").skip(1);
    }

    @ReadOnly
    public int askReadOnly() throws IOException {
      return ask();
    }

    @ReadOnly
    public void spendVoucher() {
      vouchers.get("all").spend();
    }
  }

  @SupervisedEntity
  public static class Vouchers {
    @Inject
    Service service;

    @Keep
    private int spent;

    public void spend() {
      spent++;
    }

    @ReadOnly
    public void askService(boolean spends) throws IOException {
      if (spends) {
        service.spendVoucher();
      } else {
        service.askReadOnly();
      }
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

    private transient boolean failed;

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
        case READ_OF_READ -> vouchers.get("reader").askService(false);
        case KEYED -> vouchers.child("all").withIdempotencyKey("key").run(Vouchers::spend);
        case READ_ONLY -> service.askReadOnly();
        case SERVICE -> service.ask();
        case CHANGE_THROUGH_READ_ONLY -> service.spendVoucher();
        case CHANGE_THROUGH_TWO_READS -> vouchers.get("reader").askService(true);
        case CHANGE -> vouchers.get("all").spend();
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
        Wallet.class.getClassLoader(),
        Stream.of(Wallet.class, Permits.class, Service.class, Vouchers.class));
  }

  @AfterAll
  static void stop() {
    application.close();
  }

  @ParameterizedTest
  @EnumSource(names = {"PERMIT", "PERMIT_OF_OTHER_CHILD", "READ_ONLY", "READ_OF_READ", "KEYED"})
  void a_run_is_undone_after_a_call_that_coordinates_reads_or_has_a_key(Call call)
      throws IOException {
    wallet.pay(call);
    assertThat(wallet.debits()).isOne();
  }

  @ParameterizedTest
  @EnumSource(names = {"SERVICE", "CHANGE", "CHANGE_THROUGH_READ_ONLY", "CHANGE_THROUGH_TWO_READS"})
  void any_other_call_fails_the_whole_call(Call call) {
    assertThatThrownBy(() -> wallet.pay(call)).hasMessageStartingWith("SUPV08616");

    assertThat(wallet.debits()).isZero();
  }

  @Test
  void a_method_can_accept_that_such_a_run_is_kept() throws IOException {
    wallet.payKnowingly(Call.SERVICE);
    assertThat(wallet.debits()).isEqualTo(2);
  }
}
