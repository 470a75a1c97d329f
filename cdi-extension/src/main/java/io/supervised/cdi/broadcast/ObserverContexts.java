package io.supervised.cdi.broadcast;

import io.supervised.cdi.server.RequestContexts;
import io.supervised.cdi.transaction.AbandonedTransactions;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.ObserverMethod;
import java.util.concurrent.Executor;

/** Notifies an observer in the application's contexts, with a request of its own, so that it shares no container state with the next one. */
record ObserverContexts(
    Executor application, RequestContexts requests, AbandonedTransactions transactions) {

  ObserverContexts(BeanManager container, Executor application) {
    this(application, new RequestContexts(container), new AbandonedTransactions(container));
  }

  @SuppressWarnings("unchecked") // the tags have matched the event to the observed type
  void notify(ObserverMethod<?> observer, Object event) {
    Notification notification = new Notification(event, observer.getObservedQualifiers());
    application.execute(() -> requests.get(() -> {
      transactions.notify(observer, () -> ((ObserverMethod<Object>) observer).notify(notification));
      return event;
    }));
  }
}
