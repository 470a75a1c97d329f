package io.supervised.cdi.log;

import io.supervised.NotExecutedException;
import io.supervised.StartupException;
import io.supervised.engine.base.text.DurationText;
import jakarta.enterprise.inject.spi.DefinitionException;
import java.lang.invoke.MethodHandles;
import java.time.Duration;
import java.util.List;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.FormatWith;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Ids 100 to 127, and 1800 to 1849. */
@MessageLogger(projectCode = "SUPV", length = 5)
public interface ExtensionLog extends BasicLogger {

  ExtensionLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), ExtensionLog.class, "io.supervised.cdi");

  @Message(id = 100, value = "The application cannot start, for %d reason(s):%s")
  DefinitionException problems(int count, String list);

  @Message(id = 101, value = "Invalid supervised bean %s: %s")
  String notSupervisable(String type, String reason);

  @Message(id = 124, value = "Invalid group of @Supervised beans: %s")
  String noGroup(String reason);

  @Message(
      id = 102,
      value =
          "Two supervised beans have the name '%s': %s and %s. Rename one with the attribute name of its annotation")
  String sameName(String name, String one, String other);

  @Message(
      id = 103,
      value = "%s injects ChildContext, but %s outlives a child. Inject it only into a supervised"
          + " bean or its @Dependent collaborators")
  String contextOutOfPlace(String point, String bean);

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 104,
      value = "No supervised bean was found, so this node runs no children. If this is unexpected,"
          + " check that the archive is a bean archive (META-INF/beans.xml)")
  void noBeans();

  @LogMessage(level = Logger.Level.INFO)
  @Message(
      id = 127,
      value = "The node joins its cluster at its first use, or when the server has started all"
          + " modules with supervised beans, among them that of %s")
  void awaitingModule(String type);

  @LogMessage(level = Logger.Level.ERROR)
  @Message(id = 105, value = "An asynchronous observer of a cluster event failed")
  void asyncObserverFailed(@Cause Throwable cause);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 106,
      value = "Asynchronous observers are %d events behind; events are dropped until they catch up")
  void asyncObserversBehind(int waiting);

  @LogMessage(level = Logger.Level.ERROR)
  @Message(
      id = 107,
      value = "Observer %s failed on %s; the other observers are still notified. Correct the cause"
          + " below, or catch it in the observer")
  void observerFailed(Object observer, Object event, @Cause Throwable cause);

  @Message(
      id = 6710,
      value = "The @ClusterWide observer of %s in %s uses @ObservesAsync, and would never be"
          + " notified. Use @Observes, which already runs on a thread of its own")
  String asyncClusterObserver(String type, String bean);

  @Message(
      id = 6711,
      value = "The @ClusterWide observer of %s in %s names a transaction phase, but it does not run"
          + " in the sender's transaction. Remove 'during', and fire the event after the commit")
  String transactionalClusterObserver(String type, String bean);

  @Message(
      id = 6712,
      value = "The @ClusterWide observer of %s in %s has a type variable or a wildcard. Name all"
          + " type arguments exactly, or use a plain ? for each of them")
  String inexactClusterObserver(String type, String bean);

  @Message(
      id = 6713,
      value = "The @ClusterWide observer of %s in %s has an EventMetadata parameter, but metadata"
          + " is not sent between nodes. Remove it, and put what the observer needs into the event")
  String clusterObserverWithMetadata(String type, String bean);

  @Message(
      id = 6714,
      value =
          "The @ClusterWide event %s was not sent, because fireAsync preserves neither the order"
              + " nor the call that fires. Use fire, which does not wait for any observer either")
  UnsupportedOperationException firedAsync(String type);

  @Message(
      id = 6715,
      value =
          "This release of Quarkus does not list its observers, so @ClusterWide events cannot be"
              + " delivered. Use a release that the manual names as supported")
  IllegalStateException noObserverList(@Cause Throwable cause);

  @Message(
      id = 110,
      value = "ChildContext is not available, because the current thread is not running code of a"
          + " child")
  IllegalStateException noChild();

  @Message(
      id = 111,
      value = "Bean '%s' has %d children, so an injected %s is ambiguous. The call did not run."
          + " Select a child with @ChildName")
  NotExecutedException whichOne(String bean, int children, String type);

  @Message(id = 113, value = "Cannot inject a child into %s: %s")
  String notInjectable(String point, String reason);

  @Message(
      id = 5930,
      value =
          "%s injects the entity %s without an id. Inject Entities<%2$s> and call get(id), or add @ChildName with the id")
  String entityWithoutId(String point, String type);

  @Message(
      id = 5931,
      value =
          "This %s is a stub without an id, so the call did not run. Inject Entities<%1$s> and call get(id)")
  NotExecutedException whichEntity(String type);

  @Message(
      id = 5932,
      value =
          "%s injects the on-demand bean %s without a name, so all callers would share one child. Select a child with"
              + " Supervisor.child, or add @ChildName(\"%s\") if they are to share it")
  String onDemandWithoutName(String point, String type, String child);

  @Message(
      id = 114,
      value = "Data source '%s' was not found in JNDI or as a CDI bean. Check"
          + " supervised.data-source, and the other keys that end in data-source")
  IllegalStateException noDataSource(String name);

  @Message(
      id = 115,
      value = "The stub of bean '%s' cannot be serialized, because the bean has several children."
          + " Use Supervisor.child(Type, name) instead")
  String notSerializable(String bean);

  @Message(
      id = 116,
      value = "The library is on the class path %d times: %s. Keep one copy, either in the"
          + " application's WEB-INF/lib or in the server")
  String severalCopies(int copies, String places);

  @Message(
      id = 117,
      value = "There is more than one @DataGrid bean: %s. A node has one data grid, so remove all"
          + " but one")
  StartupException severalDataGrids(List<String> beans);

  @Message(
      id = 118,
      value = "The @DataGrid bean has the scope @%2$s, so it is a client proxy, which Infinispan"
          + " does not support: %1$s. Change its scope to @Dependent or @Singleton")
  StartupException proxiedDataGrid(String bean, String scope);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 119,
      value = "Cannot register %s metrics: %s. Children are not affected. Check that the"
          + " application and its server use the same version of that library")
  void noMetrics(String library, String reason, @Cause Throwable cause);

  @LogMessage(level = Logger.Level.WARN)
  @Message(id = 1800, value = "The state of %s may be impossible to save: %s")
  void stateInDoubt(String bean, String doubt);

  @LogMessage(level = Logger.Level.WARN)
  @Message(id = 1810, value = "A method of %s may be impossible to call: %s")
  void signatureInDoubt(String bean, String doubt);

  @Message(
      id = 1801,
      value =
          "The @Every method %s.%s() ends when its child expires after %s without a call, because its runs do not count as use."
              + " Remove expireAfter if it must continue. Otherwise add @AcceptUnsafe(\"SUPV01801\") to the method")
  String expiryEndsTimer(
      String bean, String method, @FormatWith(DurationText.class) Duration expireAfter);

  @Message(
      id = 1803,
      value =
          "%s has @TransactionalState, but there is no database store. Set supervised.store.data-source to the application's JTA data source")
  String noDatabaseStore(String bean);
}
