package io.supervised.faults.workflows;

import io.supervised.Entities;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.SupervisedEntity;
import io.supervised.workflow.Retry;
import io.supervised.workflow.Signal;
import io.supervised.workflow.Steps;
import io.supervised.workflow.Workflow;
import io.supervised.workflow.WorkflowFailure;
import jakarta.inject.Inject;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The checkout of both releases. The second one has inserted a step. */
@SupervisedEntity(passivateAfter = "5s")
public class Checkout extends Workflow<Integer, String> {

  static final String RELEASE = "app.release";
  static final String PROVIDER = "app.provider";
  static final int ITEMS = 50;
  static final Signal<String> SHIPPED = new Signal<>("shipped", String.class);

  private static final Retry RETRY = new Retry(4, Duration.ofMillis(100), Duration.ofSeconds(1));

  /** What happens to an order, apart from the faults. */
  enum Fate {
    SHIPPED,
    DECLINED,
    UNCONFIRMED,
    UNSHIPPED,
    CANCELLED,
    /** Is cancelled at a random point after its start. */
    WITHDRAWN,
    /** Is cancelled just after its shipment was reported. */
    CONTESTED;

    static Fate of(int order) {
      return switch (order % 9) {
        case 1 -> DECLINED;
        case 3 -> UNCONFIRMED;
        case 5 -> UNSHIPPED;
        case 7 -> CANCELLED;
        case 2, 6 -> WITHDRAWN;
        case 4 -> CONTESTED;
        default -> SHIPPED;
      };
    }
  }

  /** Lists each change, so that one which is lost or repeated shows. */
  @SupervisedEntity
  public static class Stock {
    @Keep
    private List<String> changes = new ArrayList<>();

    public void book(String change) {
      changes.add(change);
    }

    @ReadOnly
    public List<String> changes() {
      return changes;
    }
  }

  @Inject
  Entities<Stock> stocks;

  @Override
  protected String run(Steps steps, Integer order) {
    Stock stock = stocks.get(order % ITEMS);
    steps.unit("reserve", () -> stock.book("reserve/" + order));
    steps.onFailure(() -> steps.unit("release", () -> stock.book("release/" + order)));
    if (Integer.getInteger(RELEASE) == 2 && steps.changed("fraud")) {
      steps.run("fraud", RETRY, key -> request("screen", order, key));
    }
    steps.onFailure(() -> steps.run("refund", RETRY, key -> request("refund", order, key)));
    steps.unit("open", () -> stock.book("open/" + order));
    steps.onEnd(() -> steps.unit("close", () -> stock.book("close/" + order)));
    steps.run("charge", RETRY, key -> request("charge", order, key));
    Duration timeout =
        Fate.of(order) == Fate.UNSHIPPED ? Duration.ofSeconds(10) : Duration.ofDays(3);
    return steps
        .await("shipment", SHIPPED, timeout)
        .orElseThrow(() -> new WorkflowFailure("not shipped"));
  }

  private static void request(String verb, int order, String key) throws IOException {
    URI uri = URI.create(System.getProperty(PROVIDER) + verb + "/" + order + "/" + key);
    int status = ((HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY)).getResponseCode();
    if (status == HttpURLConnection.HTTP_PAYMENT_REQUIRED) {
      throw new WorkflowFailure("declined");
    } else if (status != HttpURLConnection.HTTP_OK) {
      throw new IOException("status " + status);
    }
  }
}
