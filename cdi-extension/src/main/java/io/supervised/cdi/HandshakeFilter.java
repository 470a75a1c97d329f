package io.supervised.cdi;

import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.FilterRegistration;
import jakarta.servlet.ServletContainerInitializer;
import jakarta.servlet.ServletContext;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.security.Principal;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reports the user of each WebSocket handshake, whose roles no API offers later. It changes no request. Only servlet containers load this
 * class, which they discover themselves.
 */
public class HandshakeFilter implements ServletContainerInitializer, Filter {

  @Override
  public void onStartup(@Nullable Set<Class<?>> none, ServletContext application) {
    FilterRegistration.Dynamic filter =
        application.addFilter(HandshakeFilter.class.getName(), this);
    if (filter != null) { // null if a second copy of the library has added it
      filter.setAsyncSupported(true);
      // first, because the server's own filter ends the chain of a handshake
      filter.addMappingForUrlPatterns(EnumSet.of(DispatcherType.REQUEST), false, "/*");
    }
  }

  @Override
  public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
      throws IOException, ServletException {
    if (request instanceof HttpServletRequest http
        && "websocket".equalsIgnoreCase(http.getHeader("Upgrade"))) {
      Principal user = http.getUserPrincipal();
      if (user != null) {
        ContainerLocator.extension()
            .ifPresent(extension -> extension.handshake(user, http::isUserInRole));
      }
    }
    chain.doFilter(request, response);
  }
}
