package io.supervised.comparison;

import io.supervised.Child;
import io.supervised.Entities;
import io.supervised.Indexed;
import io.supervised.Keep;
import io.supervised.SupervisedEntity;
import io.supervised.Supervisor;
import io.supervised.comparison.row.IndexedCalls;
import jakarta.enterprise.inject.se.SeContainer;
import java.time.Instant;
import java.util.BitSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.IntStream;

/** An entity for each {@link Ticket}. */
final class SupervisedTickets implements Contender {
  private static final Workload.Work WORK = Workload.ofThisNode().work();
  private static final int BATCH = 256;

  private final SeContainer container = SupervisedContender.container(
      IndexedTicket.class, PlainTicket.class, SupervisedContender.Database.class);
  private final Supervisor supervisor = container.select(Supervisor.class).get();
  private final Entities<IndexedTicket> tickets = supervisor.entities(IndexedTicket.class);
  private final Entities<PlainTicket> plainTickets = supervisor.entities(PlainTicket.class);

  /** A row of a page. */
  public record Found(String id, String customer, Instant placed) {}

  /** What both beans share. */
  public abstract static class Base {
    @Keep
    long visits;

    abstract void set(Ticket.Status status, String customer, Instant placed);

    public long open(int number) {
      Ticket ticket = Ticket.of(number);
      set(
          Ticket.Status.valueOf(ticket.status()),
          ticket.customer(),
          Instant.ofEpochSecond(ticket.placed()));
      return visits;
    }

    public long visit() {
      return ++visits;
    }
  }

  @SupervisedEntity(name = "plain")
  public static class PlainTicket extends Base {
    @Keep
    Ticket.Status status = Ticket.Status.OPEN;

    @Keep
    String customer = "";

    @Keep
    Instant placed = Instant.EPOCH;

    @Override
    void set(Ticket.Status status, String customer, Instant placed) {
      this.status = status;
      this.customer = customer;
      this.placed = placed;
    }
  }

  @SupervisedEntity(name = "ticket")
  public static class IndexedTicket extends Base {
    @Keep
    @Indexed
    Ticket.Status status = Ticket.Status.OPEN;

    @Keep
    @Indexed
    String customer = "";

    @Keep
    @Indexed
    Instant placed = Instant.EPOCH;

    @Override
    void set(Ticket.Status status, String customer, Instant placed) {
      this.status = status;
      this.customer = customer;
      this.placed = placed;
    }

    public long postpone() {
      placed = placed.plusSeconds(1);
      return visit();
    }
  }

  @Override
  public void join(int node, int size) throws Exception {
    Waiting.until(
        "a cluster of " + size, () -> supervisor.nodes().size() == size && supervisor.hasQuorum());
  }

  @Override
  public void create(int from, int to) {
    for (int first = from; first < to; first += BATCH) {
      IntStream.range(first, Math.min(first + BATCH, to))
          .mapToObj(number ->
              child(number).callAsync(ticket -> ticket.open(number)).toCompletableFuture())
          .toList()
          .forEach(CompletableFuture::join);
    }
  }

  @Override
  public CompletionStage<Long> add(int counter, int amount) {
    return IndexedCalls.Kind.of(counter) == IndexedCalls.Kind.CHANGED_INDEX
        ? tickets.child(Ticket.id(counter)).callAsync(IndexedTicket::postpone)
        : child(counter).callAsync(Base::visit);
  }

  private Child<? extends Base> child(int number) {
    boolean plain = WORK == Workload.Work.MIXED_TICKET
        && IndexedCalls.Kind.of(number) == IndexedCalls.Kind.NO_INDEX;
    return plain ? plainTickets.child(Ticket.id(number)) : tickets.child(Ticket.id(number));
  }

  @Override
  public int page(Instant before) {
    return tickets
        .query()
        .equalTo("status", Ticket.Status.OPEN)
        .lessThan("placed", before)
        .orderByDescending("placed")
        .page(Found.class, null, Ticket.PAGE)
        .rows()
        .size();
  }

  @Override
  public BitSet here() {
    throw new UnsupportedOperationException("tickets are not located");
  }

  @Override
  public void leave() {
    container.close();
  }
}
