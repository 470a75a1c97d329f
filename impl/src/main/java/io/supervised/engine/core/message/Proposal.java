package io.supervised.engine.core.message;

import io.supervised.engine.core.member.Epoch;
import io.supervised.engine.core.member.EpochRecord;

/** A record for the next epoch, as a voter accepted it in a ballot. */
public record Proposal(Epoch ballot, EpochRecord epoch) {}
