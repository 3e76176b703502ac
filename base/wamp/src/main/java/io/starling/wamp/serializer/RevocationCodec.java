package io.starling.wamp.serializer;

import io.starling.wamp.message.Revocation;
import org.jspecify.annotations.Nullable;

/** The revocation details of UNSUBSCRIBED and UNREGISTERED. */
final class RevocationCodec extends DictCodec<Revocation> {

  private final Key idKey;

  /** Creates a codec, given the key that holds the revoked id. */
  RevocationCodec(Key idKey) {
    super("Details", null);
    this.idKey = idKey;
  }

  @Override
  Revocation read(DictReader in) {
    long id = 0;
    @Nullable String reason = null;
    for (Key key = in.nextKey(); key != null; key = in.nextKey()) {
      if (key == idKey) {
        id = in.id();
      } else if (key == Key.REASON) {
        reason = in.string();
      } else {
        in.ignore();
      }
    }
    if (id == 0) {
      throw in.missing(idKey);
    }
    return new Revocation(id, reason);
  }

  @Override
  void write(Revocation revocation, DictWriter out) {
    out.number(idKey, revocation.id());
    out.string(Key.REASON, revocation.reason());
  }
}
