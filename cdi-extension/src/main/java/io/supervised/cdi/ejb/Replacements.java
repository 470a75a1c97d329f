package io.supervised.cdi.ejb;

import static java.util.Map.entry;

import java.util.Map;

/** What replaces those annotations, callback interfaces and resources of an EJB on which a result can depend, by their simple names. */
final class Replacements {

  private static final String SYNCHRONIZATION =
      "register a Synchronization with the TransactionSynchronizationRegistry in each @Transactional method";
  private static final String TIMEOUT =
      "use a @Receive method, and set its reminder with ChildContext.remind";
  private static final String CALLBACKS =
      "use @PostConstruct, @AfterRestore, @BeforeLastSnapshot and @PreDestroy, and inject ChildContext";
  private static final String CONTEXT =
      "inject CallerIdentity for the user, TransactionSynchronizationRegistry for setRollbackOnly, UserTransaction for own transactions, and ChildContext for timers";

  static final Map<String, String> ANNOTATIONS = Map.ofEntries(
      entry("AfterBegin", "call the method at the start of each @Transactional method"),
      entry("AfterCompletion", SYNCHRONIZATION),
      entry("BeforeCompletion", SYNCHRONIZATION),
      entry(
          "DependsOn",
          "call the EJB in @PostConstruct, or give supervised beans a group and an order"),
      entry("PostActivate", "use @AfterRestore"),
      entry("PrePassivate", "use @BeforeLastSnapshot"),
      entry(
          "Remove",
          "call Supervisor.terminateChild with the name of this child in the method, and remove the annotation"),
      entry(
          "RunAs",
          "call children within CallerIdentity.runAs, and EJBs through a @Stateless bean with @RunAs"),
      entry("StatefulTimeout", "use expireAfter of @SupervisedEntity"),
      entry("Timeout", TIMEOUT));

  static final Map<String, String> INTERFACES = Map.of(
      "EntityBean",
      CALLBACKS,
      "MessageDrivenBean",
      CALLBACKS,
      "SessionBean",
      CALLBACKS,
      "SessionSynchronization",
      SYNCHRONIZATION,
      "TimedObject",
      TIMEOUT);

  static final Map<String, String> RESOURCES = Map.of(
      "EJBContext",
      CONTEXT,
      "EntityContext",
      CONTEXT,
      "MessageDrivenContext",
      CONTEXT,
      "SessionContext",
      CONTEXT,
      "TimerService",
      "inject ChildContext, and use remind, remindEvery or remindByCron with a @Receive method");

  private Replacements() {}
}
