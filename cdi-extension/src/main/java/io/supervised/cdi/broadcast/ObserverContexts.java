package io.supervised.cdi.broadcast;

import io.supervised.cdi.server.ApplicationContexts;
import io.supervised.cdi.server.RequestContexts;
import io.supervised.cdi.transaction.AbandonedTransactions;
import io.supervised.cdi.transaction.CommitGuard;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.ObserverMethod;

/** Notifies an observer in the contexts of its module, with a request of its own, so that it shares no container state with the next one. */
record ObserverContexts(
    ApplicationContexts application,
    RequestContexts requests,
    AbandonedTransactions transactions,
    CommitGuard commits) {

  ObserverContexts(BeanManager container, ApplicationContexts application) {
    this(
        application,
        new RequestContexts(container),
        new AbandonedTransactions(container),
        new CommitGuard(container));
  }

  @SuppressWarnings("unchecked") // the tags have matched the event to the observed type
  void notify(ObserverMethod<?> observer, Object event) {
    ObserverMethod<Object> typed = (ObserverMethod<Object>) observer;
    Notification notification = new Notification(event, observer.getObservedQualifiers());
    application.execute(
        observer.getBeanClass(),
        () -> requests.get(() -> {
          transactions.notify(
              observer, () -> commits.aroundObserver(() -> typed.notify(notification)));
          return event;
        }));
  }
}
