package io.supervised.tck.application.unit;

import io.supervised.DuplicateValueException;
import io.supervised.Entities;
import io.supervised.NoSuchChildException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Carries out a test's commands on {@link Savings}. A command is a word, an id and further arguments, with slashes between them. */
@ApplicationScoped
@SuppressWarnings("NullAway.Init") // injected
public class SavingsOffice {

  @Inject
  Entities<Savings> accounts;

  @Inject
  Cashier cashier;

  @Inject
  DebtCollector collector;

  /** Returns a value, {@code done}, or the reason for a refusal. */
  public String perform(String command) {
    List<String> words = List.of(command.split("/", -1));
    List<String> arguments = words.subList(1, words.size());
    try {
      return switch (words.get(0)) {
        case "balances" -> cashier.balances(arguments).toString();
        case "alias" -> accounts.get(arguments.get(0)).alias();
        case "nested" -> collector.collect(arguments.get(0), Integer.parseInt(arguments.get(1)));
        case "delete" -> String.valueOf(accounts.delete(arguments.get(0)));
        default -> change(words.get(0), arguments);
      };
    } catch (ArithmeticException overdrawn) {
      return "overdrawn";
    } catch (NoSuchChildException absent) {
      return "absent";
    } catch (DuplicateValueException duplicate) {
      return "duplicate " + duplicate.field();
    }
  }

  private String change(String verb, List<String> arguments) {
    String id = arguments.get(0);
    String second = arguments.get(1);
    switch (verb) {
      case "open" -> accounts.get(id).open(Integer.parseInt(second));
      case "rename" -> accounts.get(id).rename(second);
      case "byEntity" -> accounts.get(id).transfer(second, Integer.parseInt(arguments.get(2)));
      case "byBean" -> cashier.transfer(id, second, Integer.parseInt(arguments.get(2)));
      default -> throw new IllegalArgumentException("no such command: " + verb);
    }
    return "done";
  }
}
