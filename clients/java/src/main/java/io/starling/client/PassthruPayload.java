package io.starling.client;

import io.starling.wamp.message.Passthru;
import io.starling.wamp.message.Payload;
import java.util.List;
import java.util.Map;

/**
 * Arguments that the application has serialized, and possibly encrypted, itself (WAMP's "Payload
 * Passthru Mode"). Routers and this client forward them unparsed. The receiver gets the bytes as
 * the only argument of an event, invocation or result, and the attributes in its details.
 *
 * {@snippet :
 * Passthru sealed = new Passthru("x_shop", "cbor", null, "key-7");
 * client.publish(
 *     PublishRequest.to("com.shop.sold").withPassthru(new PassthruPayload(sealed, pack(book))));
 * }
 *
 * @param attributes the metadata that receivers need to decode the payload
 * @param packed the serialized arguments; do not change them until they are sent
 */
@SuppressWarnings("ArrayRecordComponent") // Not for comparing.
public record PassthruPayload(Passthru attributes, byte[] packed) {

  List<?> args() {
    return List.of(packed);
  }

  Payload payload() {
    return Payload.of(args(), Map.of());
  }
}
