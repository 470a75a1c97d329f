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
      id = 7060,
      value =
          "The block did not run, because calls carry no user. Set supervised.context.principal=true")
  IllegalStateException principalNotCarried();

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
