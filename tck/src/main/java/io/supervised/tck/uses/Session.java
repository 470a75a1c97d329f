package io.supervised.tck.uses;

import io.supervised.Durability;
import io.supervised.Keep;
import io.supervised.Supervised;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** A replicated session that is created on first access, and expires after 30 idle minutes. */
@Supervised(
    onDemand = true,
    names = "session-.+",
    expireAfter = "PT30M",
    durability = Durability.EACH_CALL)
public class Session {

  @Keep
  private Map<String, String> values = new HashMap<>();

  public void put(String key, String value) {
    values.put(key, value);
  }

  public Optional<String> get(String key) {
    return Optional.ofNullable(values.get(key));
  }
}
