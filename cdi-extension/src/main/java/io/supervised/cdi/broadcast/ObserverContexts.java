package io.supervised.cdi.broadcast;

import io.supervised.cdi.server.ApplicationContexts;
import io.supervised.cdi.server.RequestContexts;
import io.supervised.cdi.transaction.AbandonedTransactions;
import io.supervised.cdi.transaction.CommitGuard;
import jakarta.enterprise.inject.spi.BeanManager;
import jakarta.enterprise.inject.spi.ObserverMethod;
import java.util.function.Consumer;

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

  void notify(ObserverMethod<?> observer, Object event) {
    notify(observer, event, commits::aroundObserver);
  }

  /** Throws if the transaction of the observer is rolled back, so that the event is repeated. */
  void notifyDurably(ObserverMethod<?> observer, Object event) {
    notify(
        observer,
        event,
        notification -> commits.aroundDurableObserver(observer.getBeanClass(), notification));
  }

  @SuppressWarnings("unchecked") // the tags have matched the event to the observed type
  private void notify(ObserverMethod<?> observer, Object event, Consumer<Runnable> guard) {
    ObserverMethod<Object> typed = (ObserverMethod<Object>) observer;
    Notification notification = new Notification(event, observer.getObservedQualifiers());
    application.execute(
        observer.getBeanClass(),
        () -> requests.get(() -> {
          transactions.notify(observer, () -> guard.accept(() -> typed.notify(notification)));
          return event;
        }));
  }
}
