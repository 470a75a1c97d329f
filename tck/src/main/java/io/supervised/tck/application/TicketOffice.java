package io.supervised.tck.application;

import io.supervised.ChildName;
import io.supervised.Entities;
import io.supervised.Supervisor;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.stream.Collectors;

/** Carries out a test's commands on entities. A command is a word and perhaps an id. */
@ApplicationScoped
public class TicketOffice {
  public record Punched(String id, int count) {}

  @Inject
  Supervisor supervisor;

  @Inject
  Entities<Ticket> tickets;

  @Inject
  @ChildName("season")
  Ticket season;

  public String perform(String command) {
    String[] words = command.split(" ", 2);
    String id = words[words.length - 1];
    return switch (words[0]) {
      case "punch" -> tickets.get(id).punch();
      case "punchSeason" -> season.punch();
      case "punchIfExists" -> tickets.ifExists(id).map(Ticket::punch).orElse("absent");
      case "fail" ->
        tickets
            .child(id)
            .runAsync(Ticket::punchAndFail)
            .handle((none, failure) -> failure == null ? "returned" : failure.getMessage())
            .toCompletableFuture()
            .join();
      case "delete" -> String.valueOf(tickets.delete(id));
      case "list" ->
        tickets.count() + ": " + tickets.ids().sorted().collect(Collectors.joining(", "));
      case "mostPunched" ->
        tickets
            .query()
            .greaterThan("count", Integer.valueOf(id))
            .orderByDescending("count")
            .page(Punched.class, null, 10)
            .rows()
            .stream()
            .map(row -> row.id() + "=" + row.count())
            .collect(Collectors.joining(", "));
      case "isPassivated" ->
        String.valueOf(supervisor.isPassivated(tickets.child(id).name()));
      case "useVoucher" ->
        String.valueOf(supervisor.entities(Voucher.class).get(id).use());
      case "countVouchers" -> String.valueOf(supervisor.entities(Voucher.class).count());
      default -> throw new IllegalArgumentException("no such command: " + command);
    };
  }
}
