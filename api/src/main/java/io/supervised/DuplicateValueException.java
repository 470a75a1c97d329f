package io.supervised;

/**
 * A call would have given an entity the value of a {@linkplain Indexed#unique unique field} that another entity has. The call, or its whole
 * {@link UnitOfWork}, is rolled back and has not used up its {@link IdempotencyKey}.
 *
 * <p>The exception reveals neither the value nor the other entity, so its message can be shown to a client.
 *
 * <p>It can concern a {@linkplain NotExecutedException nested call}. What the calling method has changed before may then remain.
 */
public class DuplicateValueException extends SupervisedException {

  private static final long serialVersionUID = 1L;

  /** The name of the field. */
  private final String field;

  /**
   * Creates an exception.
   *
   * @param message the detail message, starting with a message id
   * @param field the name of the unique field
   */
  public DuplicateValueException(String message, String field) {
    super(message);
    this.field = field;
  }

  /**
   * Returns the name of the unique field.
   *
   * @return its name in the class of the entity
   */
  public String field() {
    return field;
  }
}
