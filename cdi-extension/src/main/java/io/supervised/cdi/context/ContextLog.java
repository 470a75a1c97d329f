package io.supervised.cdi.context;

import io.supervised.CallDeniedException;
import io.supervised.NotExecutedException;
import io.supervised.StartupException;
import java.lang.invoke.MethodHandles;
import java.util.List;
import org.jboss.logging.BasicLogger;
import org.jboss.logging.Logger;
import org.jboss.logging.annotations.Cause;
import org.jboss.logging.annotations.LogMessage;
import org.jboss.logging.annotations.Message;
import org.jboss.logging.annotations.MessageLogger;

/** Ids 2820 to 2839, and 7060 to 7079. */
@MessageLogger(projectCode = "SUPV", length = 5)
interface ContextLog extends BasicLogger {

  ContextLog LOG =
      Logger.getMessageLogger(MethodHandles.lookup(), ContextLog.class, "io.supervised.cdi");

  @Message(
      id = 2820,
      value =
          "The caller may not call %s.%s(); the call did not run. Call it as a user with one of the roles %s")
  CallDeniedException denied(String bean, String method, List<String> roles);

  @Message(
      id = 2821,
      value =
          "%s.%s() permits no caller; the call did not run. Remove @DenyAll, or call another method")
  CallDeniedException deniedToAll(String bean, String method);

  @Message(
      id = 2822,
      value = "Cannot capture the call context '%s'; the call did not run. Check the cause")
  NotExecutedException notCaptured(String name, @Cause Throwable cause);

  @Message(
      id = 2823,
      value = "Cannot restore the call context '%s'; the call did not run. Check the cause")
  NotExecutedException notRestored(String name, @Cause Throwable cause);

  @LogMessage(level = Logger.Level.WARN)
  @Message(
      id = 2824,
      value =
          "Cannot reset the call context '%s' after a call; the thread may retain the value. Correct its propagator")
  void notReset(String name, @Cause Throwable cause);

  @Message(
      id = 2825,
      value =
          "The call context '%s' has %s characters, and the limit is %s; the call did not run. Propagate an id instead")
  NotExecutedException tooLong(String name, int length, int limit);

  @Message(
      id = 2826,
      value =
          "CallContextPropagator %s has the blank or duplicate name '%s'. Give each propagator a unique name")
  StartupException invalidName(String type, String name);

  @Message(
      id = 2827,
      value =
          "The application has several IdentitySource beans. Keep one, or make one an enabled @Alternative")
  StartupException ambiguousIdentity();

  @Message(
      id = 2828,
      value =
          "The caller may not look up, read or delete the children of bean '%s'; nothing has happened. Act as a user with one of the roles %s")
  CallDeniedException accessDenied(String bean, List<String> roles);

  @Message(
      id = 2829,
      value =
          "Bean '%s' permits nobody to look up, read or delete its children; nothing has happened. Move @DenyAll from the class to its methods, or call a method")
  CallDeniedException accessDeniedToAll(String bean);

  @Message(
      id = 2830,
      value =
          "This node enforces @RolesAllowed and @DenyAll, but the members %s run the previous release, which by default sends no user and admits everyone."
              + " On that release, set supervised.context.principal=true on all nodes, let the messages, jobs and runs without a user end, and then set"
              + " supervised.context.enforce-roles=true. Keep that key on this node too, until those members have left")
  StartupException earlierNodes(List<String> members);

  @LogMessage(level = Logger.Level.ERROR)
  @Message(
      id = 2831,
      value =
          "The members %s have joined with the previous release. Without supervised.context.enforce-roles=true, their children admit everyone, and this node denies their calls."
              + " Set that key on all nodes")
  void earlierNodesJoined(List<String> members);

  @Message(
      id = 2832,
      value =
          "%s. The call had no user. If it came from one of the members %s, which run the previous release, set supervised.context.enforce-roles=true there")
  CallDeniedException deniedBesideEarlierNodes(String denial, List<String> members);

  @Message(
      id = 2833,
      value =
          "%s has @RolesAllowed or @DenyAll, but the node checks no call of that method of %s. Move the annotation to the method that callers invoke, or to the class")
  String neverCalled(String method, String bean);

  @Message(
      id = 2835,
      value =
          "%s has @RolesAllowed or @DenyAll, but in %s the annotation of another type overrides it and admits more users. Annotate the method that overrides it")
  String hiddenRestriction(String method, String bean);

  @Message(
      id = 2836,
      value =
          "%s has @%s, which has no effect in Jakarta EE. Import the annotation from jakarta.annotation.security")
  String javaEeAnnotation(String bean, String annotation);

  @Message(
      id = 2837,
      value =
          "%s has @%s only through an extension, where the node does not read it. Put it on the class or the method")
  String addedByExtension(String bean, String annotation);

  @Message(
      id = 2838,
      value =
          "%s injects the container's Principal into code that a child or handler uses, where it would not name the caller. Inject CallerIdentity instead")
  String principalOfContainer(String point);

  @Message(
      id = 7060,
      value =
          "The user of this call is unknown, because no bean injects CallerIdentity, so calls carry no user. Inject it into any bean, instead of only looking it up")
  IllegalStateException userNotCarried();

  @Message(
      id = 7061,
      value = "The block did not run, because the user's name is blank. Pass a name")
  IllegalArgumentException blankUser();

  @Message(
      id = 7062,
      value =
          "The block did not run, because the principal '%s' does not come from a WebSocket handshake"
              + " that the server has authenticated. Pass Session.getUserPrincipal(), or a name and roles")
  IllegalArgumentException noHandshake(String name);
}
