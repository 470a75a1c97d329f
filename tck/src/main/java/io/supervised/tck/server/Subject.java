package io.supervised.tck.server;

import java.util.Arrays;
import java.util.List;

/** An application that is deployed on the servers: a table of the page. */
enum Subject {
  ORDER_SERVICE("Order service", """
      The [order service](../../examples/order-service/README.md) runs on two nodes and PostgreSQL, with the settings and the server's recipe from [Going to production](../operations/production.md). Nodes are redeployed, stopped and killed under load, and the database drops connections during commits. Afterwards, every acknowledged change must exist, and the states, rows and events must agree. The test lengthens the timeouts of the nodes, because they share one small machine. A server without a row has no complete run yet."""),
  INTEGRATION("Integration with the container", """
      A test application runs on two nodes of each runtime, without a store. The order of start and stop is right if a child can use JNDI and a session bean in `@PostConstruct` and `@PreDestroy`.""");

  private final String heading;
  private final String introduction;

  Subject(String heading, String introduction) {
    this.heading = heading;
    this.introduction = introduction;
  }

  String heading() {
    return heading;
  }

  String introduction() {
    return introduction;
  }

  List<Check> checks() {
    return Arrays.stream(Check.values())
        .filter(check -> check.subject() == this)
        .toList();
  }
}
