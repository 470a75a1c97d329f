package io.supervised.engine.admin.http;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import io.supervised.engine.node.options.AdminOptions;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AccessControlTest {

  private final AccessControl access =
      new AccessControl(new AdminOptions(17700, "0.0.0.0", Optional.of("secret"), false));

  @ParameterizedTest
  @CsvSource({
    "read,   127.0.0.1, localhost:17700, '',            false",
    "read,   127.0.0.1, localhost:17700, Bearer secret, true",
    "read,   127.0.0.1, evil.example,    Bearer secret, true",
    "read,   10.0.0.7,  127.0.0.1:17700, '',            false",
    "read,   10.0.0.7,  10.0.0.1:17700,  Bearer secret, true",
    "read,   10.0.0.7,  10.0.0.1:17700,  Bearer Secret, false",
    "change, 127.0.0.1, localhost:17700, '',            false",
    "change, 127.0.0.1, localhost:17700, secret,        false",
    "change, 127.0.0.1, localhost:17700, Bearer secret, true"
  })
  void every_request_requires_a_configured_token(
      String what, String from, String host, String authorization, boolean permitted)
      throws UnknownHostException {
    Headers headers = new Headers();
    headers.set("Host", host);
    if (!authorization.isEmpty()) {
      headers.set("Authorization", authorization);
    }
    assertThat(access
            .denialReason(what.equals("read"), InetAddress.getByName(from), headers)
            .isEmpty())
        .isEqualTo(permitted);
  }

  @ParameterizedTest
  @CsvSource({
    "read,   127.0.0.1, localhost:17700, true",
    "read,   127.0.0.1, 127.0.0.1:17700, true",
    "read,   127.0.0.1, evil.example,    false",
    "read,   10.0.0.7,  127.0.0.1:17700, false",
    "change, 127.0.0.1, localhost:17700, false"
  })
  void without_a_token_only_local_clients_may_read(
      String what, String from, String host, boolean permitted) throws UnknownHostException {
    AccessControl open =
        new AccessControl(new AdminOptions(17700, "127.0.0.1", Optional.empty(), false));
    Headers headers = new Headers();
    headers.set("Host", host);
    assertThat(open.denialReason(what.equals("read"), InetAddress.getByName(from), headers)
            .isEmpty())
        .isEqualTo(permitted);
  }
}
