package io.supervised.tck.modules.shop;

import io.supervised.Child;
import io.supervised.event.ClusterWide;
import io.supervised.tck.lifetime.Logbook;
import io.supervised.tck.modules.library.LibraryChild;
import io.supervised.tck.modules.library.ModuleNames;
import io.supervised.tck.modules.stock.StockChild;
import jakarta.enterprise.event.Event;
import jakarta.inject.Inject;
import jakarta.servlet.annotation.WebServlet;
import jakarta.servlet.http.HttpServlet;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.List;

/** Calls children, and answers with their numbers of visits. */
@WebServlet("/visit")
@SuppressWarnings({"NullAway.Init", "serial"}) // injected, and never serialized
public class ShopServlet extends HttpServlet {

  @Inject
  ShopChild shop;

  @Inject
  StockChild stock;

  @Inject
  Child<StockChild> stockReference;

  @Inject
  LibraryChild library;

  @Inject
  @ClusterWide
  Event<ShopChild.Visit> visits;

  @Override
  protected void doGet(HttpServletRequest request, HttpServletResponse response)
      throws IOException {
    shop.call();
    stock.call();
    library.call();
    var _ = stockReference
        .callAsync(StockChild::call)
        .thenRun(() -> Logbook.record("shop: stage", () -> ModuleNames.requireThreadIn("shop")));
    ShopChild.Visit visit = shop.visit();
    visits.fire(visit);
    response.getWriter().print(List.of(visit.number(), stock.visit(), library.visit()));
  }
}
