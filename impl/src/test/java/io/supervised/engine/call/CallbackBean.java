package io.supervised.engine.call;

import io.supervised.Supervisor;

/** A bean that calls back. */
class CallbackBean {

  private final Supervisor node;

  CallbackBean(Supervisor node) {
    this.node = node;
  }

  String name() {
    return "peer";
  }

  String callBack(String name) {
    return node.child(Cart.class, name).call(Cart::nothing);
  }
}
