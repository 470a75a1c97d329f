package io.supervised.engine.admin.backup;

import io.supervised.engine.child.ledger.RecordPages.PageGap;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Describes a backup that was read to its end and found intact.
 *
 * @param gaps the pages that its records refer to, but that it lacks
 */
public record BackupSummary(
    BackupHeader header, BackupTrailer trailer, long children, long bytes, List<Gap> gaps) {

  /** One kind of missing pages of one child. */
  public record Gap(String child, PageGap kind) {
    public String message() {
      return kind.message(child);
    }
  }

  /** The warnings of the node that took the backup, and those about some kinds of gaps. */
  public List<String> warnings(Predicate<PageGap> included) {
    return Stream.concat(
            trailer.warnings().stream(),
            gaps.stream().filter(gap -> included.test(gap.kind())).map(Gap::message))
        .distinct()
        .toList();
  }
}
