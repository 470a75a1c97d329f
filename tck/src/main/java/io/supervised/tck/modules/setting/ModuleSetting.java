package io.supervised.tck.modules.setting;

import jakarta.enterprise.context.Dependent;
import jakarta.enterprise.inject.Produces;
import org.eclipse.microprofile.config.ConfigProvider;
import org.eclipse.microprofile.config.inject.ConfigProperty;

/** Produces the one setting that the children inject. */
@Dependent
public class ModuleSetting {

  @Produces
  @ConfigProperty
  String module() {
    return ConfigProvider.getConfig().getValue("module", String.class);
  }
}
