package io.supervised.job;

import io.supervised.Callback;
import io.supervised.Supervisor;
import io.supervised.job.Protocol.Command;
import io.supervised.job.Protocol.Letter;
import io.supervised.job.Protocol.Mail;
import io.supervised.job.Protocol.Move;
import io.supervised.job.Protocol.Opening;
import io.supervised.job.Protocol.Submission;
import io.supervised.job.Protocol.SubmissionOnTerms;
import io.supervised.job.Protocol.Terms;
import io.supervised.job.Protocol.Withdrawal;
import io.supervised.job.core.Request;
import io.supervised.job.core.Subject;
import io.supervised.job.owner.Payload;
import io.supervised.job.owner.QueueOwner;
import io.supervised.job.rows.Output;
import io.supervised.spi.ValueCodec;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Converts what a caller asks of a job or a batch to the forms in which it waits in an outbox, and in which it reaches the queue. */
record Postings(Supervisor supervisor) {

  /** A message of the {@link Protocol} or a {@link Callback}, for one subject. */
  record Posting(Subject subject, Object message) {}

  private ValueCodec codec() {
    return supervisor.codec(JobEntity.class);
  }

  byte[] encode(Object message) {
    return codec().encode(message);
  }

  Object decode(byte[] message) {
    return codec().decode(message);
  }

  /** That of this thread. */
  List<String> context(String queue) {
    return supervisor.libraryNode().callContext(QueueOwner.NAME + "/" + queue);
  }

  /** Only an opening and a submission that keeps an existing job are idempotent by themselves. */
  static String newId(Object message) {
    return message instanceof Submission
            || message instanceof Opening
            || (message instanceof SubmissionOnTerms job && !job.terms().needsId())
        ? ""
        : UUID.randomUUID().toString();
  }

  /** In their order, and each small enough for a state. */
  List<Mail> mails(String queue, List<Posting> postings) {
    List<String> context = context(queue);
    List<Mail> mails = new ArrayList<>();
    int size = 0;
    for (Posting each : postings) {
      byte[] message = encode(each.message());
      size += 200 + message.length;
      if (mails.isEmpty() || size > portion()) {
        mails.add(new Mail(new ArrayList<>(), context));
        size = 200 + message.length;
      }
      mails
          .getLast()
          .letters()
          .add(new Letter(JobIds.subjectOf(queue, each.subject()), newId(each.message()), message));
    }
    return mails;
  }

  /** The bytes of the letters that travel together, unless one is larger. */
  int portion() {
    return supervisor.libraryNode().maxStateSize() / 8;
  }

  /** This thread must have the context of the caller. A callback may block, to learn whether its receiver exists. */
  Request request(Subject subject, Object message, String id, List<String> context, int capacity) {
    return switch (message) {
      case Submission plain ->
        request(subject, new SubmissionOnTerms(plain, Terms.PLAIN), id, context, capacity);
      case SubmissionOnTerms(Submission submission, Terms terms) ->
        new Request.Submit(
            subject,
            new Payload(submission.input(), context).encode(),
            submission.placement().toPlace(),
            capacity,
            terms.toCore(id));
      case Move move -> new Request.Move(subject, Protocol.timeOf(move.start()), id);
      case Opening opening -> new Request.Open(subject, opening.size(), capacity);
      case Withdrawal _ -> new Request.Command(subject, Request.Action.WITHDRAW, id);
      case Command command ->
        new Request.Command(
            subject, command == Command.CANCEL ? Request.Action.CANCEL : Request.Action.RETRY, id);
      default -> {
        Callback callback = (Callback) message;
        yield listen(
            subject,
            callback,
            supervisor.libraryNode().contextOfMessageTo(callback.receiver()),
            id);
      }
    };
  }

  Request listen(Subject subject, Callback callback, List<String> context, String id) {
    byte[] identity = new Output()
        .text(callback.receiver().name())
        .bytes(encode(callback.message()))
        .toBytes();
    return new Request.Listen(
        subject,
        UUID.nameUUIDFromBytes(identity).toString(),
        new Payload(encode(callback), context).encode(),
        id);
  }
}
