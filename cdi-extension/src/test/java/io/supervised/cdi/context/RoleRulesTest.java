package io.supervised.cdi.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.supervised.spi.DefinesRoles;
import jakarta.annotation.security.PermitAll;
import jakarta.annotation.security.RolesAllowed;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("proves:workflow-access")
class RoleRulesTest {

  @RolesAllowed("base")
  static class Base {
    public void inherited() {}

    public void overridden() {}
  }

  interface Mixin {
    default void unannotated() {}
  }

  @RolesAllowed("bean")
  public static class Till extends Base implements Mixin {
    @Override
    public void overridden() {}

    @RolesAllowed("method")
    public void own() {}
  }

  @ParameterizedTest
  @CsvSource({"inherited, base", "overridden, bean", "unannotated, bean", "own, method"})
  void the_nearest_annotation_decides(String name, String role) throws Exception {
    Method method = Till.class.getMethod(name);
    assertThat(RoleRules.rolesOf(Till.class))
        .filteredOn(each -> catchThrowable(() -> new RoleRules()
                .check(Till.class, method, new Identity(Optional.of("ada"), Set.of(each))))
            == null)
        .containsExactly(role);
  }

  @RolesAllowed("a")
  @Retention(RetentionPolicy.RUNTIME)
  @interface ForA {}

  @ForA
  @Retention(RetentionPolicy.RUNTIME)
  @interface Nested {}

  @RolesAllowed("b")
  @Retention(RetentionPolicy.RUNTIME)
  @interface ForB {}

  @Nested
  static class Stereotyped {
    public void start() {}

    @ForB
    public void other() {}
  }

  @ForA
  @ForB
  static class TwoStereotypes {
    public void start() {}
  }

  static class Heir extends Stereotyped {
    public void added() {}
  }

  @RolesAllowed("a")
  interface Marker {}

  static class Marked implements Marker {
    public void start() {}
  }

  @RolesAllowed("a")
  interface Administered {
    void start();
  }

  static class PartlyAdministered implements Administered {
    @Override
    public void start() {}

    public void open() {}
  }

  public abstract static class Library<T> {
    @DefinesRoles
    abstract void run(T input);

    public void start() {}

    @PermitAll
    public void open() {}
  }

  static class OnMethod extends Library<String> {
    @Override
    @RolesAllowed("a")
    void run(String input) {}
  }

  @RolesAllowed("b")
  static class OnBoth extends OnMethod {}

  @RolesAllowed("b")
  abstract static class Department extends Library<String> {}

  static class OnSuperclass extends Department {
    @Override
    void run(String input) {}
  }

  static class OnOverload extends Library<String> {
    @Override
    void run(String input) {}

    @RolesAllowed("a")
    void run(Integer other) {}
  }

  @ParameterizedTest
  @CsvSource({
    "OnMethod, start, a a+b",
    "OnSuperclass, start, b a+b",
    "OnBoth, start, a+b",
    "OnBoth, open, a b a+b",
    "OnOverload, start, a b a+b",
    "Stereotyped, start, a a+b",
    "Stereotyped, other, b a+b",
    "TwoStereotypes, start, a+b",
    "Heir, added, a a+b",
    "Marked, start, a a+b",
    "PartlyAdministered, start, a a+b",
    "PartlyAdministered, open, a b a+b"
  })
  void stereotypes_supertypes_and_the_defining_method_of_a_library_apply(
      String type, String name, String admitted) throws Exception {
    Class<?> bean = Class.forName(RoleRulesTest.class.getName() + "$" + type);
    Method method = bean.getMethod(name);
    assertThat(List.of("a", "b", "a+b"))
        .filteredOn(roles -> catchThrowable(() -> new RoleRules()
                .check(bean, method, new Identity(Optional.of("ada"), Set.of(roles.split("\\+")))))
            == null)
        .containsExactly(admitted.split(" "));
  }
}
