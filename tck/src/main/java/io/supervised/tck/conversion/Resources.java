package io.supervised.tck.conversion;

import jakarta.ws.rs.ApplicationPath;
import jakarta.ws.rs.core.Application;

/** Enables JAX-RS. */
@ApplicationPath("/")
public class Resources extends Application {}
