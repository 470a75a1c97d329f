package io.supervised.cdi;

import static org.assertj.core.api.Assertions.assertThat;

import jakarta.servlet.http.HttpServletRequest;
import java.lang.reflect.Proxy;
import java.security.Principal;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import javax.security.auth.x500.X500Principal;
import org.junit.jupiter.api.Test;

class HandshakeFilterTest {

  private final Principal ada = new X500Principal("CN=ada");

  @Test
  void a_handshake_keeps_one_principal_until_its_user_changes() {
    AtomicReference<String> user = new AtomicReference<>(ada.getName());
    HttpServletRequest passed =
        HandshakeFilter.withPrincipal(request(() -> new X500Principal(user.get())), ada);

    assertThat(passed.getUserPrincipal()).isSameAs(ada);
    user.set("CN=bob");
    assertThat(passed.getUserPrincipal().getName()).isEqualTo("CN=bob");
  }

  @Test
  void a_request_that_keeps_its_principal_is_not_wrapped() {
    HttpServletRequest request = request(() -> ada);
    assertThat(HandshakeFilter.withPrincipal(request, ada)).isSameAs(request);
  }

  private static HttpServletRequest request(Supplier<Principal> user) {
    return (HttpServletRequest) Proxy.newProxyInstance(
        HandshakeFilterTest.class.getClassLoader(),
        new Class<?>[] {HttpServletRequest.class},
        (proxy, method, arguments) -> user.get());
  }
}
