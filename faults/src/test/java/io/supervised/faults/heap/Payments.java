package io.supervised.faults.heap;

import jakarta.enterprise.context.ApplicationScoped;
import java.util.BitSet;

/** Accepts every payment. It keeps one bit for each order that this node has charged, so it does not fill the heap itself. */
@ApplicationScoped
public class Payments {

  public record Order(int number, String item, long cents) {

    /** An order that needs no approval. */
    static Order small(int number) {
      return new Order(number, Integer.toString(number % Stock.ITEMS), 100);
    }
  }

  private final BitSet charged = new BitSet();
  private int refunds;

  public synchronized String charge(String key, Order order) {
    charged.set(order.number());
    return key;
  }

  public synchronized void refundIfCharged(String key, Order order) {
    refunds++;
  }

  public synchronized int charged() {
    return charged.cardinality();
  }

  public synchronized int refunds() {
    return refunds;
  }
}
