package com.example.shop;

import io.supervised.event.Durable;
import io.supervised.event.EventDelivery;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;

/** Enters each committed change of an order in the history exactly once. */
@ApplicationScoped
public class HistoryRecorder {

  @Inject
  History history;

  /** Runs again, with the same event id, if it throws or its node dies. */
  void record(@Observes @Durable Order.Changed change, EventDelivery delivery) {
    history.record(new HistoryEntry(change, delivery));
  }
}
