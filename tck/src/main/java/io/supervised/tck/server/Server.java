package io.supervised.tck.server;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;

/** One kind of server in one version. */
public interface Server {

  /** Why there is no {@link Check#DATABASE}. */
  String NO_DATABASE = "not tested: the test application has no database there";

  /** Why there is no check of an optional part of MicroProfile. */
  String NOT_OBSERVED = "not tested: the feature is not enabled";

  /** A short name, by which it is chosen: {@code wildfly}. */
  String id();

  /** Its name and version, as its makers write them. */
  String title();

  /** How a user adds the library to it, one sentence. */
  String howToAdd();

  /** Whether it runs an Infinispan itself, whose threads are called as those of an application's. */
  default boolean hasGridOfItsOwn() {
    return false;
  }

  /** Whether the test enables MicroProfile Fault Tolerance there. */
  default boolean hasFaultTolerance() {
    return false;
  }

  /** Whether a child that calls a session bean must wait until all {@code @Startup} session beans have ended. */
  default boolean blocksSessionBeansDuringStart() {
    return false;
  }

  /** Whether {@code initialize-in-order} decides in which module the beans of an EAR's libraries run. */
  default boolean revealsModuleOrder() {
    return true;
  }

  /** Whether its nodes can create their default directory. */
  default boolean hasWritableFolder() {
    return true;
  }

  /** Whether it has one configuration for a whole EAR, and no context for the CDI beans of an EJB jar. */
  default boolean separatesOnlyWars() {
    return false;
  }

  /** The JNDI name of an executor that it has for all applications. */
  default Optional<String> executor() {
    return Optional.empty();
  }

  /**
   * Where it tells of its health.
   *
   * @param port where it answers for applications
   */
  default int healthPort(int port) {
    return port;
  }

  /** What it keeps by itself of an application that is gone, one sentence, or nothing. */
  default String keeps() {
    return "";
  }

  /** What can't work there, each with the reason. */
  default Map<Check, String> limits() {
    return Map.of();
  }

  /**
   * Takes the server from a Maven repository, unless it is there already.
   *
   * @throws MissingException if it can't be had
   */
  void obtain();

  /** Sets up the folder of a node, with the application in it, and says how the node is started. */
  Launch prepare(NodePlan plan) throws IOException;

  /** The server cannot be obtained here; the message says why. */
  final class MissingException extends RuntimeException {

    private static final long serialVersionUID = 1L;

    public MissingException(String reason) {
      super(reason);
    }
  }
}
