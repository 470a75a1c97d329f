package io.supervised.engine.feature.unique;

import io.supervised.engine.segment.Registrar;
import io.supervised.engine.segment.Registrar.Reply;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** A request to the holder of some claims. Its wire format is {@link Registrar#claim}, with the text of the claims. */
sealed interface ClaimRequest {

  /** Takes all the claims or none. The reply has the claims of others that prevent it. */
  record Take(Collection<Claim> claims) implements ClaimRequest {}

  /** Drops those of the claims that are held. */
  record Drop(Collection<Claim> claims) implements ClaimRequest {}

  /** The reply has all claims of the segment, which first stores its releases. */
  record ListAll() implements ClaimRequest {}

  default CompletionStage<Reply> sendTo(Registrar holder) {
    return holder.claim(
        this instanceof Take take ? Claim.text(take.claims()) : "",
        this instanceof Drop drop ? Claim.text(drop.claims()) : "");
  }

  static ClaimRequest decode(String taken, String dropped) {
    if (!taken.isEmpty()) {
      return new Take(Claim.parse(taken));
    }
    return dropped.isEmpty() ? new ListAll() : new Drop(Claim.parse(dropped));
  }

  static Reply encodeReply(Registrar.Kind kind, Collection<Claim> claims) {
    return new Reply(kind, Claim.text(claims));
  }

  static List<Claim> decodeReply(Reply reply) {
    return Claim.parse(reply.detail());
  }
}
