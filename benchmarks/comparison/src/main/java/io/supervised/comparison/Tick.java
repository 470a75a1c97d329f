package io.supervised.comparison;

/**
 * A small event.
 *
 * @param sentNanos by {@link System#nanoTime}, which the processes of one Linux machine share
 */
public record Tick(String order, long number, long sentNanos) {}
