package io.supervised.engine.call;

import io.supervised.Child;
import io.supervised.OneWay;
import io.supervised.Receive;
import io.supervised.Supervisor;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** A bean with a method for each thing that can happen to a call. */
class Cart implements Counting {

  private final Supervisor node;
  private final List<String> items = new ArrayList<>();
  private List<String> kept = List.of();
  private String received = "";

  Cart(Supervisor node) {
    this.node = node;
  }

  void add(String item) {
    items.add(item);
  }

  @Override
  public int count(String item) {
    return (int) items.stream().filter(item::equals).count();
  }

  String joined(String text, int number, List<Optional<String>> more) {
    return text + number + more;
  }

  @SuppressWarnings("NullAway") // deliberately null
  String nothing() {
    return null;
  }

  @OneWay
  void ping() {
    items.add("ping");
  }

  CompletionStage<String> later(String text) {
    return CompletableFuture.completedFuture(text + " later");
  }

  void fail() throws SoldOutException {
    throw new SoldOutException("no more", new IllegalStateException("empty"));
  }

  void throwUndeclared() {
    throw new UndeclaredException();
  }

  List<String> keep(List<String> given) {
    kept = given;
    return given;
  }

  List<String> kept() {
    return kept;
  }

  void take(Object[] anything) {
    throw new AssertionError("must not get here " + anything.length);
  }

  Thread secret() {
    return new Thread("secret");
  }

  String names(List<Child<CallbackBean>> children, CallbackBean peer) {
    return children.get(0) + ", " + peer;
  }

  Cart itself() {
    return node.child(Cart.class, "cart").proxy();
  }

  String askPeer() {
    return node.child(CallbackBean.class, "peer").call(peer -> peer.callBack("cart"));
  }

  @Receive
  void take(CharSequence text) {
    throw new AssertionError("a better method takes " + text);
  }

  @Receive
  void take(String text) {
    received = "text " + text;
  }

  @Receive
  void take(Number number) {
    received += ", number " + number;
  }

  String received() {
    return received;
  }

  static class SoldOutException extends Exception {
    private static final long serialVersionUID = 1L;

    SoldOutException(String message, Throwable cause) {
      super(message, cause);
    }
  }

  static class UndeclaredException extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }
}
