package hello.guides;

import io.supervised.Keep;
import io.supervised.ReadOnly;
import io.supervised.Secret;
import io.supervised.SupervisedEntity;

@SupervisedEntity
public class Webhook {
  @Keep
  @Secret
  private String token = ""; // an operator sees a placeholder

  public void authorize(String token) {
    this.token = token;
  }

  @ReadOnly
  public boolean isAuthorized() {
    return !token.isEmpty();
  }
}
