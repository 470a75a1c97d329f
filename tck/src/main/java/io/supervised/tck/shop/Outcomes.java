package io.supervised.tck.shop;

import io.supervised.rest.SupervisedExceptionMapper;
import jakarta.ws.rs.ext.Provider;

/** Enables the mapper as the manual describes. */
@Provider
public class Outcomes extends SupervisedExceptionMapper {}
