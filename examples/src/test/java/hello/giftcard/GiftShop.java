package hello.giftcard;

import io.supervised.Entities;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

@ApplicationScoped
public class GiftShop {

  @Inject
  Entities<GiftCard> cards;

  public void sell(String code, long cents) {
    if (cents <= 0) { // checked here, because even a failed call creates the entity
      throw new IllegalArgumentException("A card needs a positive value");
    }
    cards.get(code).issue(cents);
  }

  /** Returns the new balance, or nothing for an unknown code. */
  public Optional<Long> pay(String code, String order, long cents) {
    return cards.ifExists(code).map(card -> card.redeem(order, cents));
  }

  public Optional<Long> balance(String code) {
    return cards.ifExists(code).map(GiftCard::balance);
  }
}
