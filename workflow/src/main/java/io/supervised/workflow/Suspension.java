package io.supervised.workflow;

/**
 * Leaves the code of a workflow. It is an error, so that {@code catch (Exception e)} lets it pass, and it collects the
 * exceptions of the resources that are closed on its way.
 */
final class Suspension extends Error {

  private static final long serialVersionUID = 1L;

  Suspension() {
    super(Messages.SUSPENSION, null, true, false);
  }
}
