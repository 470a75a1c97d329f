package io.supervised.cdi.ejb;

import static java.util.Map.entry;

import java.util.Map;

/** What replaces the annotations, callback interfaces and resources of an EJB, by their simple names. */
final class Replacements {

  /** {@code unsafe} tells whether a bean that relies on the replaced element can give a wrong result. */
  record Replacement(String remedy, boolean unsafe) {}

  private static final Replacement SYNCHRONIZATION = unsafe(
      "register a Synchronization with the TransactionSynchronizationRegistry in each @Transactional method");
  private static final Replacement TIMEOUT =
      unsafe("use a @Receive method, and set its reminder with ChildContext.remind");
  private static final Replacement LOCAL_VIEW =
      harmless("remove it, implement the business interface, and let callers use @Inject");
  private static final Replacement REMOTE_VIEW =
      harmless("move it to a @Stateless bean that injects this one");
  private static final Replacement REFERENCE =
      harmless("put @EJB on a field instead of looking the name up");
  private static final Replacement SCHEDULE = harmless("put it on the method of the class");
  private static final Replacement SUPERCLASS = harmless(
      "put @Transactional on the supervised class if it needs the transactions of that EJB");
  private static final Replacement CALLBACKS = unsafe(
      "use @PostConstruct, @AfterRestore, @BeforeLastSnapshot and @PreDestroy, and inject ChildContext");
  private static final Replacement CONTEXT = unsafe(
      "inject CallerIdentity for the user, TransactionSynchronizationRegistry for setRollbackOnly, UserTransaction for own transactions, and ChildContext for timers");

  static final Map<String, Replacement> ANNOTATIONS = Map.ofEntries(
      entry(
          "AccessTimeout", harmless("use @Deadline, which limits the wait and the call together")),
      entry("AfterBegin", unsafe("call the method at the start of each @Transactional method")),
      entry("AfterCompletion", SYNCHRONIZATION),
      entry(
          "Asynchronous",
          harmless("remove it once @OneWay or Child.callAsync releases the caller")),
      entry("BeforeCompletion", SYNCHRONIZATION),
      entry(
          "ConcurrencyManagement",
          harmless("remove it, and put @Concurrent on thread-safe methods that must overlap")),
      entry(
          "DependsOn",
          unsafe("call the EJB in @PostConstruct, or give supervised beans a group and an order")),
      entry("EJB", REFERENCE),
      entry("EJBs", REFERENCE),
      entry(
          "ExcludeDefaultInterceptors",
          harmless("remove it, because the interceptors of ejb-jar.xml never apply")),
      entry("Init", harmless("call the method yourself, and mark it with @Creates in an entity")),
      entry("Local", LOCAL_VIEW),
      entry("LocalBean", harmless("remove it, and let callers use @Inject")),
      entry("LocalHome", LOCAL_VIEW),
      entry(
          "Lock",
          harmless(
              "remove it, because calls run one at a time, put @ReadOnly on a method that changes no field, and also @Concurrent if it is thread-safe and must not wait")),
      entry("MessageDriven", SUPERCLASS),
      entry("PostActivate", unsafe("use @AfterRestore")),
      entry("PrePassivate", unsafe("use @BeforeLastSnapshot")),
      entry("Remote", REMOTE_VIEW),
      entry("RemoteHome", REMOTE_VIEW),
      entry(
          "Remove",
          unsafe(
              "call Supervisor.terminateChild with the name of this child in the method, and remove the annotation")),
      entry(
          "RunAs",
          unsafe(
              "call children within CallerIdentity.runAs, and EJBs through a @Stateless bean with @RunAs")),
      entry("Schedule", SCHEDULE),
      entry("Schedules", SCHEDULE),
      entry("Singleton", SUPERCLASS),
      entry(
          "Startup",
          harmless("remove it, because autoStart, the default, starts the child with the cluster")),
      entry("Stateful", SUPERCLASS),
      entry("StatefulTimeout", unsafe("use expireAfter of @SupervisedEntity")),
      entry("Stateless", SUPERCLASS),
      entry("Timeout", TIMEOUT),
      entry(
          "TransactionAttribute",
          harmless("remove it once @Transactional gives the same methods a transaction")),
      entry(
          "TransactionManagement",
          harmless(
              "remove it, and use @Transactional for CONTAINER, or a UserTransaction field for BEAN")));

  static final Map<String, Replacement> INTERFACES = Map.of(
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

  static final Map<String, Replacement> RESOURCES = Map.of(
      "EJBContext",
      CONTEXT,
      "EntityContext",
      CONTEXT,
      "MessageDrivenContext",
      CONTEXT,
      "SessionContext",
      CONTEXT,
      "TimerService",
      unsafe(
          "inject ChildContext, and use remind, remindEvery or remindByCron with a @Receive method"));

  private Replacements() {}

  private static Replacement unsafe(String remedy) {
    return new Replacement(remedy, true);
  }

  private static Replacement harmless(String remedy) {
    return new Replacement(remedy, false);
  }
}
