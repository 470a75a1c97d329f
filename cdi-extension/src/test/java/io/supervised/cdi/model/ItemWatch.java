package io.supervised.cdi.model;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Flow;

/** A subscription to the items of an account. */
final class ItemWatch implements Flow.Subscriber<List<Integer>> {

  final List<List<Integer>> values = new CopyOnWriteArrayList<>();
  volatile Throwable failure;
  private volatile Flow.Subscription subscription;

  @Override
  public void onSubscribe(Flow.Subscription given) {
    subscription = given;
    given.request(Long.MAX_VALUE);
  }

  void cancel() {
    subscription.cancel();
  }

  @Override
  public void onNext(List<Integer> items) {
    values.add(items);
  }

  @Override
  public void onError(Throwable thrown) {
    failure = thrown;
  }

  @Override
  public void onComplete() {
    failure = new AssertionError("completed");
  }
}
