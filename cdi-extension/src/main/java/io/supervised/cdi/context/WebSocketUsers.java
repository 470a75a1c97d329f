package io.supervised.cdi.context;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.lang.ref.WeakReference;
import java.security.Principal;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the roles of WebSocket handshakes, since a session has only a principal. Principals are compared by identity: two logins of one
 * name can have different roles. An entry lasts as long as its principal. Thread-safe.
 */
final class WebSocketUsers {

  private final Map<Key, Identity> users = new ConcurrentHashMap<>();
  private final ReferenceQueue<Principal> collected = new ReferenceQueue<>();

  void remember(Principal principal, Identity user) {
    for (Reference<?> gone = collected.poll(); gone != null; gone = collected.poll()) {
      users.remove((Key) gone);
    }
    users.put(new Key(principal, collected), user);
  }

  Optional<Identity> of(Principal principal) {
    return Optional.ofNullable(users.get(new Key(principal, null)));
  }

  private static final class Key extends WeakReference<Principal> {
    private final int hash;

    Key(Principal principal, @Nullable ReferenceQueue<Principal> queue) {
      super(principal, queue);
      hash = System.identityHashCode(principal);
    }

    @Override
    public boolean equals(@Nullable Object other) {
      Principal principal = get();
      return other == this
          || (other instanceof Key key && principal != null && key.refersTo(principal));
    }

    @Override
    public int hashCode() {
      return hash;
    }
  }
}
