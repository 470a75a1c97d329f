package io.supervised.job.core;

/** A number of attempts, of which the last began by that time. */
public record Starts(long time, int count) {}
