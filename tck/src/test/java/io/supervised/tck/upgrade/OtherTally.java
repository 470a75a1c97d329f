package io.supervised.tck.upgrade;

import io.supervised.Supervised;

/** Has the name of the {@link Tally}, but belongs to another application. */
@Supervised(name = "tally", autoStart = false)
public class OtherTally {}
