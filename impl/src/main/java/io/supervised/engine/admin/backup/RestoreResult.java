package io.supervised.engine.admin.backup;

import java.util.List;

/**
 * The outcome of a restore that ran to its end.
 *
 * @param warnings why children were skipped, for the first 100 of them
 */
public record RestoreResult(long restored, long skipped, List<String> warnings) {}
