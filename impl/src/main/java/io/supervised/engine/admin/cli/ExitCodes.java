package io.supervised.engine.admin.cli;

/** The exit codes of the command line. Scripts depend on them. */
public final class ExitCodes {

  /** The command succeeded, or the condition holds. */
  public static final int OK = 0;

  /** The command was refused or failed, or the condition does not hold. */
  public static final int FAILED = 1;

  /** The command line is invalid; nothing was sent. */
  public static final int USAGE = 2;

  /** The node did not answer. */
  public static final int UNREACHABLE = 3;

  private ExitCodes() {}
}
