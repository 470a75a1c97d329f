package io.supervised;

/** The outcome of {@link Supervisor#startChildren} for one child. */
public sealed interface StartResult {

  /** {@return the name of the child} */
  String name();

  /**
   * The child did not exist and was started.
   *
   * @param child the new child
   */
  record Started(Child<?> child) implements StartResult {

    @Override
    public String name() {
      return child.name();
    }
  }

  /**
   * The child already existed with an equal specification.
   *
   * @param child the existing child
   * @param node the responsible node that answered the request
   */
  record AlreadyStarted(Child<?> child, ClusterNode node) implements StartResult {

    @Override
    public String name() {
      return child.name();
    }
  }

  /**
   * The start failed, or its outcome is unknown.
   *
   * @param name the child's name
   * @param why the exception that {@link Supervisor#startChild} would have thrown
   */
  record Rejected(String name, RuntimeException why) implements StartResult {}
}
