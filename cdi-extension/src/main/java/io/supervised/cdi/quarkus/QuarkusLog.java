package io.supervised.cdi.quarkus;

import java.lang.invoke.MethodHandles;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Ids 2600 to 2699. */
@MessageLogger(projectCode = "SUPV", length = 5)
interface QuarkusLog extends BasicLogger {

  QuarkusLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), QuarkusLog.class, "io.supervised.cdi");

  @Message(
      id = 2600,
      value =
          "Supervised does not support native images, because it generates stubs at run time. Build for the JVM, without quarkus.native.enabled")
  String nativeBuild();

  @Message(
      id = 2601,
      value =
          "%s cannot be @Supervised in Quarkus, because a superclass is not indexed. Add the jar of that class to"
              + " quarkus.index-dependency, or delegate to the class instead of extending it")
  String notIndexed(String bean);

  @Message(
      id = 2602,
      value =
          "%s() has @%s, which runs on every node, not once for each instance of a supervised bean. Use @%s, or move the"
              + " method to a bean that is not supervised")
  String nodeCallback(String method, String annotation, String replacement);

  @Message(
      id = 2603,
      value =
          "%s() returns %s, but a call to a supervised bean has one result. Return a List or a Uni of a List, or fire"
              + " @ClusterWide events and stream them from another bean. Make the method private if only the bean calls it")
  String streamResult(String method, String type);

  @Message(
      id = 2604,
      value =
          "%s() is a suspend function, whose continuation cannot be sent to a supervised bean. Return a Uni or a"
              + " CompletionStage, and await that in the caller. Make the function private if only the bean calls it")
  String suspendFunction(String method);

  @Message(
      id = 2605,
      value =
          "%s is supervised, so it cannot use @Incoming, @Outgoing or @Channel: channels belong to a node, not to a child. Move"
              + " them to an @ApplicationScoped bean that calls this one, or that this one injects")
  String messaging(String bean);

  @Message(
      id = 2606,
      value =
          "%s implements ValueAdapter, but that is not among its bean types, so Quarkus hides the adapter. Remove @Typed, and"
              + " replace each wildcard in the type arguments of ValueAdapter by a type variable or the raw type")
  String hiddenAdapter(String type);
}
