package io.supervised.cdi.context;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import jakarta.annotation.security.RolesAllowed;
import java.lang.reflect.Method;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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
}
