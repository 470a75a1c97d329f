package io.supervised.tck.shop.callers;

import io.supervised.CallerIdentity;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.websocket.OnMessage;
import jakarta.websocket.Session;
import jakarta.websocket.server.ServerEndpoint;

/** A WebSocket endpoint as the caller, for the user of its handshake. */
@ServerEndpoint("/socket/rights")
@Dependent
@SuppressWarnings("NullAway.Init") // injected
public class RightsSocket {

  @Inject
  Rights rights;

  @Inject
  CallerIdentity caller;

  @OnMessage
  public String ofCaller(String ignored, Session session) {
    return caller.callAs(session.getUserPrincipal(), rights::ofCaller);
  }
}
