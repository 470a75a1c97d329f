package hello.shipping;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import hello.shipping.Parcel.Progress;
import hello.shipping.Parcel.Status;
import io.supervised.Entities;
import io.supervised.job.Jobs;
import io.supervised.junit.SupervisedCluster;
import io.supervised.junit.TestCluster;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.Test;

@SupervisedCluster(
    nodes = 1,
    discovery = false,
    beans = {Parcel.class, LabelJob.class, Carrier.class, Jobs.class})
class ParcelTest {

  private final Semaphore answers = new Semaphore(0);
  private final Map<String, List<String>> keysByAddress = new ConcurrentHashMap<>();

  @Test
  void a_parcel_answers_while_the_carrier_is_slow(TestCluster cluster) throws IOException {
    HttpServer carrier =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    carrier.createContext("/", this::answer);
    carrier.start();
    System.setProperty("carrier.url", "http://localhost:" + carrier.getAddress().getPort());
    try {
      Entities<Parcel> parcels = cluster.node(0).supervisor().entities(Parcel.class);
      parcels.get(1).ship("London");
      parcels.get(2).ship("Paris");
      parcels.get(3).ship("Atlantis");
      assertEquals(Status.WAITING, parcels.get(1).progress().status());

      answers.release(100);
      cluster.elapse(Duration.ofMinutes(5)); // covers all five attempts
      assertEquals(new Progress(Status.LABELLED, "TRACK-London"), parcels.get(1).progress());
      assertEquals(Status.FAILED, parcels.get(2).progress().status());
      assertEquals(5, keysByAddress.get("Paris").size());
      assertEquals(1, Set.copyOf(keysByAddress.get("Paris")).size());
      assertEquals(Status.FAILED, parcels.get(3).progress().status());
      assertTrue(parcels.get(3).progress().detail().contains("does not deliver"));
      assertEquals(1, keysByAddress.get("Atlantis").size());
    } finally {
      answers.release(100);
      carrier.stop(0);
    }
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      answers.acquireUninterruptibly();
      String address = new String(exchange.getRequestBody().readAllBytes(), UTF_8);
      String key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
      keysByAddress
          .computeIfAbsent(address, first -> new CopyOnWriteArrayList<>())
          .add(key);
      int status = Map.of("Paris", 503, "Atlantis", 422).getOrDefault(address, 200);
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(("TRACK-" + address).getBytes(UTF_8));
    }
  }
}
