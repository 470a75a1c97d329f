package io.supervised.cdi.exception;

import static org.assertj.core.api.Assertions.assertThat;

import io.supervised.engine.child.bean.BeanPolicy;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.ExceptionAdapter;
import io.supervised.engine.codec.NoReferences;
import io.supervised.engine.codec.allow.AllowList;
import io.supervised.engine.testing.WithoutLibrary;
import jakarta.persistence.OptimisticLockException;
import jakarta.validation.ConstraintViolationException;
import jakarta.validation.ElementKind;
import jakarta.validation.Path;
import jakarta.validation.Validation;
import jakarta.validation.ValidatorFactory;
import jakarta.validation.constraints.Null;
import jakarta.validation.constraints.Size;
import java.io.IOException;
import java.util.List;
import org.eclipse.microprofile.faulttolerance.exceptions.BulkheadException;
import org.eclipse.microprofile.faulttolerance.exceptions.CircuitBreakerOpenException;
import org.eclipse.microprofile.faulttolerance.exceptions.TimeoutException;
import org.hibernate.validator.messageinterpolation.ParameterMessageInterpolator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class StandardExceptionsTest {

  private final Codec codec = new Codec(
      AllowList.of(List.of(), List.of()),
      List.of(),
      getClass().getClassLoader(),
      1 << 20,
      NoReferences.INSTANCE);

  private Throwable transfer(Throwable thrown) {
    byte[] bytes = codec.encodeThrown(thrown);
    return codec.decodeThrown(bytes, 0, bytes.length, "one");
  }

  static class Shop {
    public void place(List<@Size(min = 3) String> items, @Null Object extra) {}
  }

  private static ConstraintViolationException violate(Object... arguments)
      throws NoSuchMethodException {
    try (ValidatorFactory factory = Validation.byDefaultProvider()
        .configure()
        .messageInterpolator(new ParameterMessageInterpolator())
        .buildValidatorFactory()) {
      return new ConstraintViolationException(factory
          .getValidator()
          .forExecutables()
          .validateParameters(
              new Shop(), Shop.class.getMethod("place", List.class, Object.class), arguments));
    }
  }

  @Test
  void a_violation_keeps_its_details_over_two_hops() throws Exception {
    ConstraintViolationException original = violate(List.of("tea", "x"), null);
    var expected = original.getConstraintViolations().iterator().next();
    var copy = (ConstraintViolationException) transfer(transfer(original));
    assertThat(copy).hasMessage(original.getMessage());
    assertThat(copy.getConstraintViolations()).singleElement().satisfies(violation -> {
      assertThat(violation.getMessage()).isEqualTo(expected.getMessage());
      assertThat(violation.getInvalidValue()).isEqualTo("x");
      assertThat(violation.getRootBeanClass()).isEqualTo(Shop.class);
      assertThat(violation.getPropertyPath())
          .hasToString(expected.getPropertyPath().toString())
          .extracting(Path.Node::getKind)
          .containsExactly(
              ElementKind.METHOD, ElementKind.PARAMETER, ElementKind.CONTAINER_ELEMENT);
      assertThat(((Size) violation.getConstraintDescriptor().getAnnotation()).min())
          .isEqualTo(3);
    });
  }

  @Test
  void an_invalid_value_that_is_not_serializable_is_omitted() throws Exception {
    var copy = (ConstraintViolationException) transfer(violate(List.of(), new Shop()));
    assertThat(copy.getConstraintViolations())
        .singleElement()
        .matches(violation -> violation.getInvalidValue() == null);
  }

  @Test
  void exceptions_of_fault_tolerance_arrive_as_themselves_and_are_no_crash() {
    for (Throwable thrown : List.of(
        new TimeoutException("late"),
        new CircuitBreakerOpenException("open"),
        new BulkheadException("full"))) {
      assertThat(transfer(thrown)).hasSameClassAs(thrown).hasMessage(thrown.getMessage());
      assertThat(BeanPolicy.DEFAULT.isCrash(thrown)).isFalse();
    }
  }

  @Test
  void a_standard_exception_arrives_without_its_unserializable_parts() {
    assertThat(transfer(new OptimisticLockException("stale", new IOException("row"), new Shop())))
        .isExactlyInstanceOf(OptimisticLockException.class)
        .hasMessage("stale")
        .hasCauseExactlyInstanceOf(IOException.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"jakarta.validation.", "jakarta.ws."})
  void the_apis_are_optional(String missing) throws Exception {
    ClassLoader loader = new WithoutLibrary(missing, "io.supervised.cdi.exception.");
    var adapter = (ExceptionAdapter)
        loader.loadClass(StandardExceptions.class.getName()).getConstructor().newInstance();
    assertThat(adapter.rebuild(
            adapter.describe(new TimeoutException(), value -> true), "late", null, loader))
        .isInstanceOf(TimeoutException.class);
  }
}
