package io.supervised.engine.admin.backup;

/** Describes a backup that was read to its end and found intact. */
public record BackupSummary(
    BackupHeader header, BackupTrailer trailer, long children, long bytes) {}
