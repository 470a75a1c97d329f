package io.supervised.cdi.ejb;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Enumerates the API jars, so that a new version cannot add an element that is ignored in silence. */
@Tag("proves:former-ejbs")
class EjbApiTest {

  private static final Set<String> WORKING = Set.of(
      "AroundConstruct",
      "AroundInvoke",
      "ExcludeClassInterceptors",
      "Interceptor",
      "InterceptorBinding",
      "Interceptors",
      "InvocationContext");
  private static final Set<String> WITH_OWN_RULE = Set.of(
      "ApplicationException",
      "AroundTimeout",
      "Asynchronous",
      "MessageDriven",
      "Schedule",
      "Schedules",
      "Singleton",
      "Stateful",
      "Stateless",
      "TransactionAttribute",
      "TransactionManagement");

  /** No result depends on these, or their absence is an error of the container. */
  private static final Set<String> HARMLESS = Set.of(
      "AccessTimeout",
      "ConcurrencyManagement",
      "EJB",
      "EJBs",
      "ExcludeDefaultInterceptors",
      "Init",
      "Local",
      "LocalBean",
      "LocalHome",
      "Lock",
      "Remote",
      "RemoteHome",
      "Startup");

  /** Clients, containers or other annotations use these. A container neither injects them nor calls a bean through them. */
  private static final Set<String> NOT_OF_A_BEAN = Set.of(
      "ActivationConfigProperty",
      "EJBContainerProvider",
      "EJBHome",
      "EJBLocalHome",
      "EJBLocalObject",
      "EJBMetaData",
      "EJBObject",
      "EnterpriseBean",
      "Handle",
      "HandleDelegate",
      "HomeHandle",
      "Timer",
      "TimerHandle");

  @Test
  void each_annotation_and_interface_works_or_has_a_replacement() {
    List<String> api = new ArrayList<>(List.of("RunAs"));
    new ClassFileImporter()
        .importPackages("jakarta.ejb", "jakarta.interceptor").stream()
            .filter(JavaClass::isInterface)
            .map(JavaClass::getSimpleName)
            .forEach(api::add);
    assertThat(Stream.of(
                WORKING,
                WITH_OWN_RULE,
                HARMLESS,
                NOT_OF_A_BEAN,
                Replacements.ANNOTATIONS.keySet(),
                Replacements.INTERFACES.keySet(),
                Replacements.RESOURCES.keySet())
            .flatMap(Set::stream))
        .containsExactlyInAnyOrderElementsOf(api);
  }
}
