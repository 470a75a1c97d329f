package io.supervised.job.core;

import io.supervised.job.rows.Rows;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * One queue. A <i>turn</i> is a call of {@link #exchange} or {@link #tick}. Its owner commits the changed rows before anything that
 * the turn has returned leaves it, and creates a new machine from the committed rows after any failure. Not thread-safe.
 */
public final class QueueMachine {

  private final QueueState state;
  private final long epoch;
  private final int replySize;
  private final ValuePages pages;
  private final Workers workers;
  private final Dispatcher dispatcher;
  private final Submissions submissions;
  private final Commands commands;
  private final Queries queries;
  private final Upkeep upkeep;
  private byte[] storedHeader;
  private Set<String> members = Set.of();

  /**
   * Reads the workers and their permits.
   *
   * @param epoch differs from that of the earlier machines on these rows
   * @param replySize the bytes at which it ends the answers of a reply, and its grants
   */
  public QueueMachine(Rows rows, long epoch, int replySize) {
    this.state = new QueueState(rows);
    this.epoch = epoch;
    this.replySize = replySize;
    this.pages = new ValuePages(state);
    this.workers = new Workers(state);
    CallbackLists callbacks = new CallbackLists(state, pages);
    BatchTable batches = new BatchTable(state, callbacks);
    JobTable jobs = new JobTable(state, batches, workers, callbacks, pages);
    this.dispatcher = new Dispatcher(state, workers, jobs, pages, replySize);
    this.submissions = new Submissions(state, jobs, batches, workers, pages);
    this.commands = new Commands(state, jobs, batches, workers, callbacks, pages);
    this.queries = new Queries(state, jobs, batches, workers, replySize);
    this.upkeep = new Upkeep(state, jobs, batches, commands, callbacks);
    this.storedHeader = state.header.encode();
  }

  /** Takes the verdicts of a node, then its requests, and then fills the room of its worker. */
  public Reply exchange(Exchange exchange, Surroundings outside) {
    boolean hadRoom = !state.rows.isFull();
    begin(outside);
    Exchange.Report report = members.contains(exchange.node()) ? exchange.report() : null;
    Dispatcher.Taken taken = report == null ? null : dispatcher.take(exchange.node(), report);
    state.follow(outside);
    List<Answer> answers = new ArrayList<>();
    int size = 0;
    for (Iterator<Request> rest = exchange.requests().iterator();
        rest.hasNext() && size < replySize && !state.rows.isFull();
        size += Answer.sizeOf(answers.getLast())) {
      answers.add(answer(rest.next(), exchange.node()));
    }
    keepUp(outside);
    Reply.Work work = taken == null ? null : dispatcher.answer(taken, hadRoom);
    saveHeader();
    return new Reply(epoch, answers, state.watches.takeHints(exchange.node()), work);
  }

  /** Does what time has made due. */
  public void tick(Surroundings outside) {
    begin(outside);
    keepUp(outside);
    saveHeader();
  }

  private void begin(Surroundings outside) {
    state.follow(outside);
    state.activity.turn(state.now);
    members = outside.members();
    dispatcher.selection().retryAt = Header.NEVER;
  }

  private void keepUp(Surroundings outside) {
    upkeep.runIfDue(outside);
    dispatcher.follow(members);
  }

  private void saveHeader() {
    byte[] header = state.header.encode();
    if (!Arrays.equals(header, storedHeader)) {
      state.rows.put(Keys.HEADER, header);
      storedHeader = header;
    }
  }

  private Answer answer(Request request, String node) {
    return switch (request) {
      case Request.Submit submit -> submissions.submit(submit);
      case Request.Open open -> submissions.open(open);
      case Request.Admit admit ->
        submissions.admit(admit.subject(), admit.jobs(), admit.capacity());
      case Request.Command command -> commands.perform(command);
      case Request.Move move -> commands.move(move);
      case Request.ChangeLimits change -> commands.changeLimits(change);
      case Request.Listen listen -> commands.listen(listen);
      case Request.Pause pause -> commands.pause(pause.paused());
      case Request.ReservePage _ -> new Answer.PageNumber(pages.reserve());
      case Request.Adopt adopt -> submissions.adopt(adopt);
      case Request.Inherit inherit -> commands.inherit(inherit);
      case Request.AdoptedUpTo adopted -> commands.adoptedUpTo(adopted.time());
      case Request.Look look -> queries.look(look, node);
      case Request.LookFrom look -> queries.lookFrom(look.subject());
      case Request.ReadInput read -> queries.input(read.subject());
      case Request.ReadAttempts read -> queries.attempts(read.subject());
      case Request.Examine _ -> queries.details();
      case Request.ListJobs list -> queries.list(list);
      case Request.Sample _ -> queries.sample();
      case Request.Survey _ -> condition();
    };
  }

  /** As of the last turn. */
  public Answer.Condition condition() {
    return queries.condition(dispatcher.selection().nextStart());
  }

  /** The members that should make an exchange, by their incarnations. It does not examine those that are already asked to. */
  public Set<String> nodesToWake(Set<String> asked) {
    Set<String> nodes = new HashSet<>(state.watches.nodesToTell(members));
    for (Worker worker : workers.all()) {
      if (members.contains(worker.node)
          && !asked.contains(worker.node)
          && dispatcher.hasNewsFor(worker)) {
        nodes.add(worker.node);
      }
    }
    nodes.removeAll(asked);
    return nodes;
  }

  /** When the next {@link #tick} is due, to be asked after {@link #nodesToWake}; {@link Long#MAX_VALUE} if never. */
  public long nextTick() {
    return Math.min(state.due, dispatcher.selection().retryAt);
  }

  /** When the page of a value is garbage next; {@link Long#MAX_VALUE} if none will be. */
  public long nextGarbage() {
    return pages.nextGarbage();
  }

  /** Some pages that the owner deletes once this turn is durable, by keys that it then passes to {@link #collected}. */
  public Map<String, Long> garbage() {
    return pages.garbage();
  }

  public void collected(Set<String> keys) {
    keys.forEach(state.rows::delete);
  }
}
