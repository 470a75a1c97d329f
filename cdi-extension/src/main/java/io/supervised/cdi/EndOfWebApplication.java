package io.supervised.cdi;

import jakarta.servlet.ServletContainerInitializer;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletContextEvent;
import jakarta.servlet.ServletContextListener;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Stops the node when a web application is about to stop: some servers remove session beans and similar resources before they notify the
 * CDI container, and children would run without them. Only servlet containers load this class, which they discover themselves.
 */
public class EndOfWebApplication implements ServletContainerInitializer, ServletContextListener {

  @Override
  public void onStartup(@Nullable Set<Class<?>> none, ServletContext application) {
    application.addListener(this);
  }

  @Override
  public void contextDestroyed(ServletContextEvent event) {
    ContainerLocator.extension().ifPresent(SupervisedExtension::stop);
  }
}
