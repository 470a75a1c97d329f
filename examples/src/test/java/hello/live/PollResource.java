package hello.live;

import io.supervised.Entities;
import io.supervised.rest.EventStreams;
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
  Entities<Poll> polls;

  @GET
  @Produces(MediaType.SERVER_SENT_EVENTS)
  public void watch(@PathParam("id") String id, @Context SseEventSink sink, @Context Sse sse) {
    EventStreams.watch(polls, id, Poll::result, sink, sse);
  }
}
