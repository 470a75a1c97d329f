package io.supervised.tck.server;

import java.util.Arrays;
import java.util.List;

/** An application that is deployed on the servers: a table of the page. */
enum Subject {
  ORDER_SERVICE("Order service", """
      `OrderServiceTest` deploys the WAR of the [order service](../../examples/order-service/README.md), with a few added probe classes, on two nodes and PostgreSQL. It reads the settings and the server's recipe from [Going to production](../operations/production.md). It adds only the node's name, address and ports, the users, a short payment timeout, and the durability of one probe. A server without a row has no complete run yet.

      * The **unit** columns commit and roll back units of work that an entity begins, that an ordinary bean begins, and that include JPA rows. A duplicate of a **unique value** must give the status 409.
      * The **user** columns check the name and the roles that reach a local and a remote child, for an anonymous caller, a customer and a manager.
      * **Redeploy, stop and kill** happen while clients place and pay orders, and book rows with `@TransactionalState`. Afterwards, the test checks every change that was acknowledged. Clients repeat a request after a 503 or 504.
      * The **final balance** requires that reminders have cancelled all unpaid orders, and that the stock and the table of sales agree with the paid ones.
      * After all that, the **durable events** must have entered each change of each paid order in its history exactly once.
      * The **order of start and stop** requires that a child can use JNDI, a session bean and JPA in `@PostConstruct` and `@PreDestroy`, whenever its node joins or leaves.
      * In a **lost commit**, PostgreSQL ends the connection before or after the commit of a call or a unit takes effect. The state, the rows and the participant must agree."""),
  INTEGRATION("Integration with the container", """
      `ServerTest` deploys a test application on two nodes of each runtime, without a store. Its **order of start and stop** uses JNDI and a session bean, and includes the second application and the EAR.""");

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
