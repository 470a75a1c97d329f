package io.supervised.engine.base.reflect;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.URL;
import java.net.URLClassLoader;
import java.util.List;
import org.junit.jupiter.api.Test;

class ModuleClassesTest {

  private static final ClassLoader EAR = ClassLoader.getPlatformClassLoader();

  interface Bean {}

  @Test
  void an_application_that_sees_its_beans_keeps_its_loader() {
    ClassLoader war = Bean.class.getClassLoader();
    assertThat(ModuleClasses.of(war, List.of(Bean.class, int.class))).isSameAs(war);
  }

  @Test
  void a_class_of_one_module_is_found_and_a_class_of_two_is_refused() throws Exception {
    URL[] classes = {Bean.class.getProtectionDomain().getCodeSource().getLocation()};
    try (URLClassLoader other = new URLClassLoader(classes, EAR)) {
      ClassLoader all =
          ModuleClasses.of(EAR, List.of(Bean.class, other.loadClass(Bean.class.getName())));

      assertThat(all.loadClass(Test.class.getName())).isSameAs(Test.class);
      assertThatThrownBy(() -> all.loadClass(Bean.class.getName()))
          .isInstanceOf(ClassNotFoundException.class);
    }
  }
}
