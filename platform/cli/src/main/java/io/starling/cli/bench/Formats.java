package io.starling.cli.bench;

import io.starling.client.SessionInfo;
import io.starling.client.WampClient;
import io.starling.wamp.message.SerializerFormat;
import java.util.List;

/** Lists the negotiated serializers. */
final class Formats {
  private Formats() {}

  /** Returns their distinct names, in the order of first use. */
  static List<String> of(List<WampClient> clients) {
    return clients.stream()
        .flatMap(client -> client.session().stream())
        .map(SessionInfo::serializer)
        .map(SerializerFormat::wireName)
        .distinct()
        .toList();
  }
}
