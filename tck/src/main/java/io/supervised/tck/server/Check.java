package io.supervised.tck.server;

import static io.supervised.tck.server.Subject.ORDER_SERVICE;

/** What is checked on each server: a column of a table. */
public enum Check {
  SHOP_START(ORDER_SERVICE, "recipe"),
  SHOP_REST(ORDER_SERVICE, "JAX-RS, validation, exceptions"),
  SHOP_JPA(ORDER_SERVICE, "JPA"),
  SHOP_QUERIES(ORDER_SERVICE, "queries"),
  SHOP_WAITS(ORDER_SERVICE, "waits"),
  SHOP_STREAM(ORDER_SERVICE, "event stream"),
  SHOP_ROLLBACK(ORDER_SERVICE, "rollbacks"),
  SHOP_ENTITY_UNIT(ORDER_SERVICE, "unit: entity"),
  SHOP_BEAN_UNIT(ORDER_SERVICE, "unit: bean"),
  SHOP_UNIT_ROWS(ORDER_SERVICE, "unit: JPA"),
  SHOP_UNIQUE(ORDER_SERVICE, "unique values"),
  SHOP_HTTP_USER(ORDER_SERVICE, "user: HTTP"),
  SHOP_SOCKET_USER(ORDER_SERVICE, "user: WebSocket"),
  SHOP_EJB_USER(ORDER_SERVICE, "user: EJB"),
  SHOP_REMINDER_USER(ORDER_SERVICE, "user: reminder"),
  SHOP_MESSAGE_USER(ORDER_SERVICE, "user: message"),
  SHOP_REDEPLOY(ORDER_SERVICE, "redeploy"),
  SHOP_STOP_ONE(ORDER_SERVICE, "stop one"),
  SHOP_STOP_ALL(ORDER_SERVICE, "stop all"),
  SHOP_KILL(ORDER_SERVICE, "kill -9"),
  SHOP_BALANCE(ORDER_SERVICE, "final balance"),
  SHOP_DURABLE_EVENTS(ORDER_SERVICE, "durable events"),
  SHOP_LIFETIME(ORDER_SERVICE, "order of start and stop"),
  SHOP_LOST_COMMIT(ORDER_SERVICE, "lost commit"),

  CLUSTER("cluster, events"),
  DISCOVERY("beans of WAR and library"),
  SERVLET("in servlet"),
  REST("in JAX-RS"),
  EJB("in EJB"),
  TRANSACTION("`@Transactional`"),
  DATABASE("JPA"),
  CONFIGURATION("configuration"),
  ENTITIES("entities"),
  ENTITY_UNIT("unit: entity"),
  BEAN_UNIT("unit: bean"),
  UNIQUE("unique values"),
  EVENTS("cluster-wide events"),
  CONTEXT("loader, request"),
  NAMING("JNDI"),
  EXECUTOR("executor"),
  HEALTH("Health"),
  TELEMETRY("OpenTelemetry"),
  TWO_APPLICATIONS("two applications"),
  EAR("EAR"),
  REDEPLOY("redeploys"),
  TERMINATE("SIGTERM"),
  LIFETIME("order of start and stop"),
  KILL("kill -9"),
  SERVER_WIDE("one jar for the server");

  private final Subject subject;
  private final String title;

  Check(String title) {
    this(Subject.INTEGRATION, title);
  }

  Check(Subject subject, String title) {
    this.subject = subject;
    this.title = title;
  }

  Subject subject() {
    return subject;
  }

  /** The heading of the column. */
  public String title() {
    return title;
  }
}
