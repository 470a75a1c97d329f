package hello.live;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.sse.Sse;
import jakarta.ws.rs.sse.SseEventSink;

@Path("polls/{id}")
@RequestScoped
public class PollResource {

  @Inject
  PollFeed feed;

  @GET
  @Produces(MediaType.SERVER_SENT_EVENTS)
  @SuppressWarnings("FutureReturnValueIgnored") // the browser reconnects after any end
  public void watch(@PathParam("id") String id, @Context SseEventSink sink, @Context Sse sse) {
    feed.follow(id, result -> sink.send(sse.newEvent(result.yes() + " : " + result.no())))
        .whenComplete((none, failure) -> sink.close());
  }
}
