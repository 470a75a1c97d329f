package $package;

/** Thrown if a withdrawal exceeds the balance. */
public class OverdrawnException extends RuntimeException {

  private static final long serialVersionUID = 1L;

  public OverdrawnException() {
    super("The account would be overdrawn");
  }
}
