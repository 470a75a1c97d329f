package io.supervised.engine.metrics;

/** The calls of one method in the last minute. Wire format. */
public record MethodCalls(String bean, String method, LatencyHistogram calls) {}
