package io.supervised.tck.server;

import java.nio.file.Path;
import java.util.Map;

/**
 * What an operator has at hand when following {@code docs/operations/production.md}.
 *
 * @param war the application, whose file name gives the context root
 * @param driver the jar of the PostgreSQL driver
 * @param recipe the code block that the page prints for the server
 * @param environment the variables that the recipe and the application's settings read
 */
public record Production(Path war, Path driver, String recipe, Map<String, String> environment) {}
