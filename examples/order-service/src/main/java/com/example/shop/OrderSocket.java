package com.example.shop;

import io.supervised.CallerIdentity;
import io.supervised.Entities;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.websocket.OnMessage;
import jakarta.websocket.Session;
import jakarta.websocket.server.ServerEndpoint;

/** Answers each order id with the status of that order, or with {@code UNKNOWN}. */
@ServerEndpoint("/orders/live/status")
@Dependent
public class OrderSocket {

  @Inject
  Entities<Order> orders;

  @Inject
  CallerIdentity caller;

  @OnMessage
  public String status(String id, Session session) {
    // A WebSocket message is no HTTP request, so the endpoint names the user of the handshake.
    return caller.callAs(
        session.getUserPrincipal(),
        () -> orders.ifExists(id).map(order -> order.summary().status().name()).orElse("UNKNOWN"));
  }
}
