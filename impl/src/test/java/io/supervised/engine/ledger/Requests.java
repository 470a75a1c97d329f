package io.supervised.engine.ledger;

import io.supervised.engine.child.ledger.StoredValues;
import io.supervised.engine.codec.Codec;
import io.supervised.engine.codec.NoReferences;
import io.supervised.engine.codec.allow.AllowList;
import java.io.Serializable;
import java.lang.reflect.Method;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A bean with keyed calls, and requests to it that all differ. Stored fingerprints depend on the names in this file. */
@SuppressWarnings({"SameNameButDifferent", "UnusedVariable", "NullOptional"})
public class Requests {
  public interface Deposit {
    record Request(long cents) {}
  }

  public interface Withdrawal {
    record Request(long cents) {}
  }

  record Patch(Boolean active, Integer limit, Optional<String> name) {}

  enum Card {
    RED
  }

  enum Alert {
    RED
  }

  static class Entity {
    long id;
  }

  @SuppressWarnings("serial")
  static class Contract extends Entity implements Serializable {
    int months = 12;

    Contract(long id) {
      this.id = id;
    }
  }

  /** Caches its hash code, as {@code String} does. */
  public static final class Iban {
    private final String text;
    private int hash;

    public Iban(String text) {
      this.text = text;
    }

    @Override
    public int hashCode() {
      if (hash == 0) {
        hash = text.hashCode();
      }
      return hash;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Iban iban && iban.text.equals(text);
    }
  }

  /** Its hash code is a field, but no cache. */
  static final class Ticket {
    int number;

    Ticket(int number) {
      this.number = number;
    }

    @Override
    public int hashCode() {
      return number;
    }

    @Override
    public boolean equals(Object other) {
      return other instanceof Ticket ticket && ticket.number == number;
    }
  }

  static final class Link {
    Link next;

    /** A chain whose last link refers to the link at an index. */
    static Link ring(int length, int closesAt) {
      List<Link> links = Stream.generate(Link::new).limit(length).toList();
      for (int at = 0; at < length; at++) {
        links.get(at).next = links.get(at + 1 < length ? at + 1 : closesAt);
      }
      return links.get(0);
    }
  }

  public static final class Declined extends Exception {
    private static final long serialVersionUID = 1;

    final long missing;

    public Declined(long missing) {
      super("no funds");
      this.missing = missing;
    }
  }

  public static final Codec CODEC = codec(Requests.class);
  public static final StoredValues VALUES = new StoredValues(Requests.class, CODEC);
  public static final Method SUBMIT = method(Requests.class, "submit", Object.class);

  public void submit(Object request) throws Declined {}

  public void book(Deposit.Request request) {}

  public void book(Withdrawal.Request request) {}

  public void allow(
      Patch patch, Card card, Alert alert, Contract contract, Iban to, Ticket ticket, Link link) {}

  public static List<Object> different() {
    return Arrays.asList(
        null,
        "1",
        1,
        1.5,
        new BigDecimal("1"),
        new BigInteger("1"),
        new byte[] {1},
        List.of(1, 2),
        Set.of(1, 2),
        Collections.unmodifiableList(Arrays.asList(2, 1)),
        Map.of("a", List.of(1), "b", Optional.of(2L)),
        new Deposit.Request(5),
        new Withdrawal.Request(5),
        new Patch(null, null, null),
        new Patch(false, null, null),
        new Patch(null, 0, null),
        new Patch(null, null, Optional.empty()),
        new Patch(null, null, Optional.of("")),
        Card.RED,
        Alert.RED,
        new Contract(1),
        new Contract(2),
        new Iban("a"),
        new Ticket(1),
        new Ticket(2),
        Link.ring(2, 0),
        Link.ring(2, 1));
  }

  public static Codec codec(Class<?>... beans) {
    return new Codec(
        AllowList.of(List.of(beans), List.of()),
        List.of(),
        Requests.class.getClassLoader(),
        1 << 20,
        NoReferences.INSTANCE);
  }

  public static Method method(Class<?> bean, String name, Class<?>... parameters) {
    try {
      return bean.getMethod(name, parameters);
    } catch (NoSuchMethodException missing) {
      throw new IllegalArgumentException(missing);
    }
  }
}
