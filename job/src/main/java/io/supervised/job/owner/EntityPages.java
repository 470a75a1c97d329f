package io.supervised.job.owner;

import io.supervised.Entities;
import io.supervised.Supervisor;
import io.supervised.job.core.Value;
import io.supervised.job.rows.PageStore;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The pages of one queue, as entities. Thread-safe. */
public final class EntityPages implements PageStore {

  private static final String SLOT = "log/";

  private final Entities<PageEntity> pages;
  private final Entities<SlotEntity> slots;
  private final String prefix;

  public EntityPages(Supervisor supervisor, String queue) {
    this.pages = supervisor.entities(PageEntity.class);
    this.slots = supervisor.entities(SlotEntity.class);
    this.prefix = queue + "/";
  }

  private Entities<?> entitiesFor(String name) {
    return name.startsWith(SLOT) ? slots : pages;
  }

  /** That of its entity. */
  String childOf(String name) {
    return entitiesFor(name).child(prefix + name).name();
  }

  @Override
  public byte @Nullable [] read(String name) {
    return entitiesFor(name)
        .read(prefix + name, PageEntity.Content.class)
        .map(PageEntity.Content::content)
        .orElse(null);
  }

  /**
   * Reads a page that a unit of work has written. {@link #read} takes no lock, and so can miss a page that has yet to learn of the
   * commit. A missing page is created without content, so the caller must delete it in any case.
   */
  public Optional<byte[]> readAfterUnit(String name) {
    return Optional.of(pages.get(prefix + name).content()).filter(content -> content.length > 0);
  }

  @Override
  public boolean write(String name, Version version, byte[] content) {
    if (name.startsWith(SLOT)) {
      return slots.get(prefix + name).write(version, content);
    }
    write(name, content);
    return true;
  }

  /** For a page that is written only once. */
  public void write(String name, byte[] content) {
    pages.get(prefix + name).write(content);
  }

  @Override
  public void delete(String name) {
    var _ = entitiesFor(name).delete(prefix + name);
  }

  static String nameOfValue(long page) {
    return "value/" + page;
  }

  /** The bytes of a value, wherever they are. Empty if their page is lost. */
  public Optional<byte[]> bytesOf(Value value) {
    return Optional.ofNullable(value.page() == 0 ? value.bytes() : read(nameOfValue(value.page())));
  }
}
