package io.supervised.engine.testing;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.AccessTarget.CodeUnitAccessTarget;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.lang.ArchRule;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The rule of all modules that the text of a failure decides nothing. A method that reads such a text must not search
 * any text, nor pass one to a predicate in the same line. The rule does not follow a text through fields or parameters.
 */
public final class MessageTextRule {
  private static final String PARSER = "io.supervised.engine.base.failure.MessageParser";

  public static final ArchRule NO_MESSAGE_TEXT_DECIDES = noClasses()
      .that()
      .doNotHaveFullyQualifiedName(PARSER)
      .should()
      .accessTargetWhere(
          describe("is the text of a failure that decides", MessageTextRule::decides))
      .because("an end user can supply that text; use the class of the failure or a FailureReason");

  private MessageTextRule() {}

  private static boolean decides(JavaAccess<?> read) {
    return readsText(read)
        && read.getOrigin().getAccessesFromSelf().stream()
            .anyMatch(use ->
                searches(use) || (use.getLineNumber() == read.getLineNumber() && tests(use, read)));
  }

  private static boolean readsText(JavaAccess<?> access) {
    JavaClass owner = access.getTargetOwner();
    return switch (access.getName()) {
      case "getMessage", "getLocalizedMessage", "toString" -> owner.isAssignableTo(Throwable.class);
      case "text", "of", "describe" ->
        owner.getSimpleName().matches("Thrown|FailureText|SqlErrors");
      case "message", "cause", "lastFailure", "reason" ->
        access.getTarget() instanceof CodeUnitAccessTarget method
            && method.getRawParameterTypes().isEmpty()
            && method.getRawReturnType().isEquivalentTo(String.class);
      default -> false;
    };
  }

  private static boolean searches(JavaAccess<?> access) {
    JavaClass owner = access.getTargetOwner();
    return (owner.isEquivalentTo(String.class)
            || owner.isEquivalentTo(Pattern.class)
            || owner.isEquivalentTo(Matcher.class))
        && access
            .getName()
            .matches(
                "contains|(starts|ends)With|matches|find|lookingAt|regionMatches|(i|lastI)ndexOf|split|hashCode");
  }

  /** A recorded message may be compared as a whole, to tell whether it has changed. */
  private static boolean tests(JavaAccess<?> access, JavaAccess<?> read) {
    return access.getTarget() instanceof CodeUnitAccessTarget method
        && !method.getOwner().getName().equals(PARSER)
        && method.getRawReturnType().isEquivalentTo(boolean.class)
        && ((method.getName().matches("equals|contains(Key)?")
                && !read.getName().equals("message"))
            || method.getRawParameterTypes().stream()
                .anyMatch(type -> type.isEquivalentTo(String.class)));
  }
}
