package io.supervised.tck.modules.library;

import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import java.util.Objects;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.eclipse.microprofile.config.ConfigProvider;
import org.jspecify.annotations.Nullable;

/** Checks to which module a value or the current thread belongs. */
public final class ModuleNames {

  private ModuleNames() {}

  /** Throws unless JNDI, the configuration and the context class loader are those of a module. */
  @SuppressWarnings("BanJNDI") // the names are constants of the specification
  public static String requireThreadIn(String module) throws NamingException {
    InitialContext.doLookup("java:app/AppName");
    require(module, "JNDI", InitialContext.doLookup("java:module/ModuleName"));
    requireSetting(module, ConfigProvider.getConfig().getValue("module", String.class));
    Objects.requireNonNull(
        Thread.currentThread().getContextClassLoader().getResource(module + ".txt"),
        "the class loader");
    return module;
  }

  /** Whether the server has one configuration for this EAR, and no context for its EJB jar. */
  public static boolean onlyWarsAreSeparate() {
    return ConfigProvider.getConfig()
        .getOptionalValue("only-wars", Boolean.class)
        .orElse(false);
  }

  /** The module in which the beans of the libraries are expected. */
  public static String mainModule() {
    return ConfigProvider.getConfig().getValue("main-module", String.class);
  }

  public static void requireSetting(String module, String value) {
    if (!onlyWarsAreSeparate()) {
      require(module, "the configuration", value);
    }
  }

  /** Throws unless a persistence unit has the query that is named after a module. */
  public static void requireUnitOf(String module, EntityManagerFactory unit) {
    try (EntityManager manager = unit.createEntityManager()) {
      manager.createNamedQuery(module);
    }
  }

  public static void require(String module, String source, @Nullable Object value) {
    if (!module.equals(value)) {
      throw new IllegalStateException(source + " gives " + value + " instead of " + module);
    }
  }
}
