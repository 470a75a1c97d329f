package io.supervised.engine.codec;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import org.junit.jupiter.api.Test;

class SqlExceptionsTest {

  @SuppressWarnings("serial")
  private static final class DuplicateKey extends SQLIntegrityConstraintViolationException {
    DuplicateKey(String message) {
      super(message, "23505", 1062, new IOException("below"));
    }
  }

  @Test
  void the_exception_of_a_driver_arrives_as_its_standard_superclass() {
    SQLException driver = new DuplicateKey("duplicate key");
    driver.setNextException(new DuplicateKey("next"));
    Codec codec = Codecs.allowing();
    byte[] bytes = codec.encodeThrown(new IllegalStateException(driver));
    SQLException copy =
        (SQLException) codec.decodeThrown(bytes, 0, bytes.length, "a").getCause();
    assertThat((Throwable) copy)
        .isExactlyInstanceOf(SQLIntegrityConstraintViolationException.class)
        .hasMessage("duplicate key")
        .hasCauseExactlyInstanceOf(IOException.class);
    assertThat(copy.getStackTrace()[0].getMethodName())
        .isEqualTo(driver.getStackTrace()[0].getMethodName());
    assertThat(copy.getSQLState()).isEqualTo("23505");
    assertThat(copy.getErrorCode()).isEqualTo(1062);
    assertThat(copy.getNextException().getMessage()).isEqualTo("next");
  }
}
