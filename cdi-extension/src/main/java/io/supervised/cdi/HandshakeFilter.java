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
import jakarta.servlet.http.HttpServletRequestWrapper;
import java.io.IOException;
import java.security.Principal;
import java.util.EnumSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Reports the user of each WebSocket handshake, whose roles no API offers later. Only servlet containers load this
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
    ServletRequest passed = request;
    if (request instanceof HttpServletRequest http
        && "websocket".equalsIgnoreCase(http.getHeader("Upgrade"))) {
      Principal user = http.getUserPrincipal();
      if (user != null) {
        ContainerLocator.extension()
            .ifPresent(extension -> extension.handshake(user, http::isUserInRole));
        passed = withPrincipal(http, user);
      }
    }
    chain.doFilter(passed, response);
  }

  /** Returns a request from which the session gets this very principal. Open Liberty creates a new one each time it is asked. */
  @SuppressWarnings("ReferenceEquality") // two logins of one name can have different roles
  static HttpServletRequest withPrincipal(HttpServletRequest handshake, Principal user) {
    return user == handshake.getUserPrincipal() ? handshake : new FixedPrincipal(handshake, user);
  }

  /** Keeps one principal object, unless a later filter logs the user out, or another user in. */
  private static final class FixedPrincipal extends HttpServletRequestWrapper {
    private final Principal user;

    FixedPrincipal(HttpServletRequest request, Principal user) {
      super(request);
      this.user = user;
    }

    @Override
    public @Nullable Principal getUserPrincipal() {
      Principal present = super.getUserPrincipal();
      return present != null && present.getName().equals(user.getName()) ? user : present;
    }
  }
}
