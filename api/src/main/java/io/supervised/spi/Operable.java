package io.supervised.spi;

import java.util.List;
import java.util.Map;

/**
 * An entity or {@linkplain WorkCatalog#item item} that describes itself to operators, and offers them actions. The admin page and the commands
 * {@code inspect} and {@code act} call these methods as an anonymous user, but pass their role annotations. They activate an entity, but create none.
 */
public interface Operable {

  /**
   * What an operator sees, even if the admin endpoint has no token. It must contain no secret.
   *
   * @param facts by label, in the order of their display
   * @param rows of a table, each with the same column names in the same order
   * @param actions those that {@link #performOperatorAction} accepts at present
   */
  record OperatorView(
      Map<String, String> facts, List<Map<String, String>> rows, List<String> actions) {}

  /** {@return the present view} The page calls this repeatedly, so it must change nothing. */
  OperatorView operatorView();

  /**
   * Performs an action for an operator who has the admin token.
   *
   * @param action one that a recent view has offered
   */
  void performOperatorAction(String action);
}
