package hello.sessions;

import io.supervised.ChildContext;
import io.supervised.Creates;
import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Secret;
import io.supervised.SupervisedEntity;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

@SupervisedEntity(passivateAfter = "5m", expireAfter = "30m")
public class Session {

  public record View(String user, Map<String, String> attributes) {}

  @Inject
  ChildContext self;

  @Keep
  private String user;

  @Keep
  private Instant end;

  @Keep
  @Secret
  private Map<String, String> attributes = new HashMap<>();

  @Creates
  public void open(String user) {
    this.user = user;
    end = self.now().plus(Duration.ofHours(12));
  }

  @ReadOnly
  public Optional<View> view() {
    return self.now().isBefore(end) ? Optional.of(new View(user, attributes)) : Optional.empty();
  }

  public Optional<View> put(String name, String value) {
    attributes.put(name, value);
    if (attributes.size() > 50 || name.length() > 100 || value.length() > 2000) {
      throw new IllegalArgumentException("The session is too large"); // rolls the call back
    }
    return view();
  }
}
