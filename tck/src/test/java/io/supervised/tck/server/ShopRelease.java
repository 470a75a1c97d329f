package io.supervised.tck.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Builds two releases of the order service by adding to a copy of its sources. {@code <<a|b>>} is a in release 1 and b in release 2.
 * Release 2 has the new methods {@code greet} and {@code reward}, the field {@code note}, the constant {@code EXPRESS} and the message
 * {@code Bonus}. It also renames, widens and removes fields in the state of a {@code Cart}.
 */
final class ShopRelease {

  private static final String END_OF_ITEM = "must be positive\") int quantity";

  /** {@code ship} removes the new constant from the state, as the manual demands before a rollback ends. */
  private static final String ORDER = """
        public enum Shipping { STANDARD <<|, EXPRESS>> }
        public record Holder(int release) {}
        public record Details(Summary summary, String shipped <<|, String greeting, int points>>) {}
        <<|public record Bonus(int points) {}>>

        @Keep private Shipping shipping = Shipping.STANDARD;
        @Keep private String shipped;
        <<|@Keep private String greeting;>>
        <<|@Keep private int points;>>

        public void choose(Shipping wanted) { shipping = wanted; }
        public void ship() { shipped = shipping.name(); shipping = Shipping.STANDARD; }
        <<|public void greet(String text) { greeting = text; }>>
        <<|@Receive void rewarded(Bonus bonus) { points += bonus.points(); }>>
        @ReadOnly public Holder holder() { return new Holder(<<1|2>>); }
        @ReadOnly public Details details() { return new Details(summary(), shipped <<|, greeting, points>>); }
      """;

  private static final String STOCK = """
        <<|public void reward(String order, int points) { self.sendReliably(orders.child(order), new Order.Bonus(points)); }>>
      """;

  private static final String ORDER_RESOURCE = """
        @GET @Path("{id}/holder")
        public Order.Holder holder(@PathParam("id") String id) { return orders.get(id).holder(); }
        @GET @Path("{id}/details")
        public Order.Details details(@PathParam("id") String id) { return orders.get(id).details(); }

        @POST @Path("{id}/shipping/{kind}")
        public void choose(@PathParam("id") String id, @PathParam("kind") Order.Shipping kind) { existing(id).choose(kind); }

        @POST @Path("{id}/shipment")
        public void ship(@PathParam("id") String id) { existing(id).ship(); }

        <<|@POST @Path("{id}/greeting/{text}")>>
        <<|public void greet(@PathParam("id") String id, @PathParam("text") String text) { existing(id).greet(text); }>>
      """;

  private static final String STOCK_RESOURCE = """
        <<|@POST @Path("bonus/{order}/{points}")>>
        <<|public void reward(@PathParam("sku") String sku, @PathParam("order") String order, @PathParam("points") int points) {>>
        <<|  stocks.get(sku).reward(order, points);>>
        <<|}>>
      """;

  private static final String RELEASE_RESOURCE = """
      package com.example.shop;
      import io.supervised.*; import jakarta.ws.rs.*; import java.util.List;

      @Path("release") @Produces("text/plain") @jakarta.enterprise.context.ApplicationScoped
      public class ReleaseResource {
        @jakarta.inject.Inject Supervisor supervisor;

        @GET
        public String status() { return "release <<1|2>>, nodes " + supervisor.nodes().size(); }

        @POST @Path("{cart}")
        public String add(@PathParam("cart") String cart) { return supervisor.child(Cart.class, cart).proxy().add(); }

        record <<Line(String article, int count)|Position(long count, int gifts, String article)>> {}

        @Supervised(onDemand = true, names = "cart-.+")
        public static class Cart {
          @Keep <<int sum|@FormerNames("sum") long total>>;
          @Keep <<List<Line> |List<Position> >> lines = List.of(new <<Line("book", 0)|Position(0, 0, "book")>>);
          <<@Keep int coupons;|>>

          /** Returns the release, the number of calls that it has handled, and two counts of all calls. */
          public String add() {
            var old = lines.get(0);
            var line = new <<Line("book", old.count() + 1)|Position(old.count() + 1, old.gifts() + 1, "book")>>;
            lines = List.of(line);
            return <<"1 " + ++coupons|"2 " + line.gifts()>> + " " + ++<<sum|total>> + " " + line.count();
          }
        }
      }
      """;

  private final int release;
  private final Path sources;

  private ShopRelease(int release, Path sources) {
    this.release = release;
    this.sources = sources;
  }

  static Path war(int release, Path folder) throws IOException {
    Path sources = folder.resolve("sources");
    ServerFiles.copy(ShopWar.JAVA_SOURCES, sources);
    new ShopRelease(release, sources).edit();
    return ShopWar.orderService(folder, sources);
  }

  private void edit() throws IOException {
    String order = Files.readString(file("Order"));
    assertThat(order).containsOnlyOnce(END_OF_ITEM);
    write("Order", order.replace(END_OF_ITEM, END_OF_ITEM + "<<|, String note>>"));
    addMembers("Order", ORDER);
    addMembers("Stock", STOCK);
    addMembers("OrderResource", ORDER_RESOURCE);
    addMembers("StockResource", STOCK_RESOURCE);
    write("ReleaseResource", RELEASE_RESOURCE);
  }

  private void addMembers(String type, String members) throws IOException {
    String source = Files.readString(file(type));
    write(type, source.substring(0, source.lastIndexOf('}')) + members + "}");
  }

  private void write(String type, String source) throws IOException {
    Files.writeString(file(type), source.replaceAll("<<(.*?)\\|(.*?)>>", "$" + release));
  }

  private Path file(String type) {
    return sources.resolve("com/example/shop/" + type + ".java");
  }
}
