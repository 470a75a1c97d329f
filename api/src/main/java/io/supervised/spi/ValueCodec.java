package io.supervised.spi;

/**
 * Converts values to the stored format and back, for a library that keeps the application's values in a state. The
 * classes of a value can change between releases as those of a reminder can. Thread-safe.
 *
 * <p>Only Supervised implements this interface, and a release can add methods to it.
 *
 * @see io.supervised.Supervisor#codec
 */
public interface ValueCodec {

  /**
   * Encodes a value, without changing it.
   *
   * @param value of a type that a kept field supports
   * @return at most {@code supervised.state.max-size} bytes
   * @throws io.supervised.SerializationException if the value is unsupported, not allowed or too large
   */
  byte[] encode(Object value);

  /**
   * Creates a new copy of a value.
   *
   * @param encoded a result of {@link #encode}, also from an earlier release
   * @return the value
   * @throws io.supervised.SerializationException if the classes of this release do not fit
   */
  Object decode(byte[] encoded);

  /**
   * Creates a new copy of a value that its reader consumes, so that a field which this release lacks would be lost for good.
   * The node reports such a field as it does for a pending message.
   *
   * @param encoded a result of {@link #encode}, also from another release
   * @return the value
   * @throws io.supervised.SerializationException as {@link #decode} does, and if a field would be lost
   */
  Object decodeForDelivery(byte[] encoded);
}
