package hello.sessions;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.supervised.Entities;
import io.supervised.NoSuchChildException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.Optional;
import java.util.function.Function;

@ApplicationScoped
public class Sessions {

  private final SecureRandom random = new SecureRandom();

  @Inject
  Entities<Session> sessions;

  /** Opens a session for an authenticated user, and returns the value for its cookie. */
  public String login(String user) {
    byte[] bytes = new byte[32];
    random.nextBytes(bytes);
    String cookie = HexFormat.of().formatHex(bytes);
    sessions.get(idOf(cookie)).open(user);
    return cookie;
  }

  public Optional<Session.View> find(String cookie) {
    return call(cookie, Session::view);
  }

  public Optional<Session.View> put(String cookie, String name, String value) {
    return call(cookie, session -> session.put(name, value));
  }

  public void logout(String cookie) {
    if (cookie != null) {
      sessions.delete(idOf(cookie));
    }
  }

  private <T> Optional<T> call(String cookie, Function<Session, Optional<T>> method) {
    try {
      return cookie == null ? Optional.empty() : sessions.ifExists(idOf(cookie)).flatMap(method);
    } catch (NoSuchChildException endedMeanwhile) {
      return Optional.empty();
    }
  }

  static String idOf(String cookie) {
    try {
      byte[] hash = MessageDigest.getInstance("SHA-256").digest(cookie.getBytes(UTF_8));
      return HexFormat.of().formatHex(hash);
    } catch (NoSuchAlgorithmException impossible) {
      throw new AssertionError(impossible);
    }
  }
}
