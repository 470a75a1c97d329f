package io.supervised.tck.server;

import java.io.IOException;

/** A Jakarta EE server, for which {@code docs/operations/production.md} has a recipe. */
public interface ApplicationServer extends Server {

  /** The heading above its recipe. */
  String recipeHeading();

  /** Sets up the folder of a node with the server's stock configuration, the recipe and the application. */
  Launch prepare(NodePlan plan, Production production) throws IOException;

  /** Completes the set-up once the server accepts connections for the first time. */
  default void afterFirstStart(NodePlan plan, Production production) throws IOException {}
}
