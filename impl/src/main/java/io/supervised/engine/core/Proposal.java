package io.supervised.engine.core;

/** A record for the next epoch, as a voter accepted it in a ballot. */
public record Proposal(Epoch ballot, EpochRecord epoch) {}
