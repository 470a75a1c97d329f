package io.supervised.job;

import io.supervised.ChildContext;
import io.supervised.Creates;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Receive;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.job.Protocol.Due;
import io.supervised.job.Protocol.EarlyCallback;
import io.supervised.job.Protocol.Letter;
import io.supervised.job.Protocol.Mail;
import io.supervised.job.owner.EntityPages;
import io.supervised.job.owner.StorageRules;
import io.supervised.spi.Inbox;
import io.supervised.spi.OperatedUnder;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * <b>Internal:</b> passes the requests of entities and of units of work to a queue, once they have committed. Entities share a few
 * inboxes, and each unit has its own, which then deletes itself. The names of its kept fields and the signatures of its methods are
 * stored and wire formats.
 */
@Inbox
@OperatedUnder(StorageRules.class)
@SupervisedEntity(name = "supervised-queue-inbox", passivateAfter = "1m")
public class QueueInbox {

  @Inject
  ChildContext self;

  @Inject
  Supervisor supervisor;

  @Inject
  Gateways gateways;

  /** The latest requests of its unit. */
  @Keep
  private List<Mail> held = new ArrayList<>();

  /** The number of pages that the unit has created for its earlier requests. */
  @Keep
  private int pages;

  /** What the unit submits, by subject. */
  @Keep
  private Map<String, Integer> submitted = new HashMap<>();

  /** For the container. */
  public QueueInbox() {}

  /** A message of a {@link io.supervised.spi.Relay} would be dropped if it could not create the inbox. */
  @Creates
  @Receive
  void receive(Mail mail) {
    for (Letter early : deliver(mail)) {
      // Its job may still come, and the other requests must not wait for that.
      self.remind(
          early.id(), Duration.ZERO, new EarlyCallback(new Mail(List.of(early), mail.context())));
    }
  }

  @Receive
  void retry(EarlyCallback early) {
    for (Letter letter : deliver(early.mail())) {
      throw Messages.unknown(JobIds.describe(queue(), JobIds.parse(letter.subject())));
    }
  }

  /** A node allows only the classes that a signature names, and a letter has its message as bytes. */
  @ReadOnly
  void allow(Protocol.ForOwner message) {}

  private List<Letter> deliver(Mail mail) {
    List<Letter> early = new ArrayList<>();
    supervisor
        .currentActivation()
        .orElseThrow()
        .runInContext(mail.context(), () -> early.addAll(gateways.deliver(mail.letters())));
    return early;
  }

  private String queue() {
    return JobIds.queueOf(self.id());
  }

  // ---- in a unit of work

  /** The map has what {@link #submitted(String)} answers for the subjects that the mail creates. */
  @Creates
  void hold(Mail mail, Map<String, Integer> created) {
    if (held.isEmpty() && pages == 0) {
      self.remind("due", Duration.ZERO, new Due());
    }
    if (!held.isEmpty()
        && held.stream().mapToInt(Mail::size).sum() + mail.size()
            > gateways.postings().portion()) {
      storage().write(pageName(pages++), gateways.postings().encode(held));
      held = new ArrayList<>();
    }
    if (!held.isEmpty() && held.getLast().context().equals(mail.context())) {
      held.getLast().letters().addAll(mail.letters());
    } else {
      held.add(mail);
    }
    created.forEach(submitted::putIfAbsent);
  }

  /** The size of a batch that the unit submits, or for a job 1 if it is scheduled and otherwise 0; null if it does not submit that. */
  @ReadOnly
  @Nullable
  Integer submitted(String subject) {
    return submitted.get(subject);
  }

  /** A page that is missing was delivered by an earlier attempt. */
  @Receive
  void committed(Due reminder) {
    for (int page = 0; page < pages; page++) {
      storage()
          .readAfterUnit(pageName(page))
          .map(stored -> (List<?>) gateways.postings().decode(stored))
          .ifPresent(mails -> mails.forEach(mail -> deliver((Mail) mail)));
      storage().delete(pageName(page));
    }
    held.forEach(this::deliver);
    supervisor.terminateChild(self.name());
  }

  private EntityPages storage() {
    return new EntityPages(supervisor, self.id());
  }

  private static String pageName(int page) {
    return Integer.toString(page);
  }
}
