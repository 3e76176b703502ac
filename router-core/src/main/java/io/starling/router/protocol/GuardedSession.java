package io.starling.router.protocol;

import io.netty.buffer.Unpooled;
import io.starling.router.port.Principal;
import io.starling.router.port.Principal.Rights;
import io.starling.router.protocol.RecordCodec.Trailing;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.uri.Uri;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The data that a guardian node needs to announce a session's end.
 *
 * @param testaments encoded PUBLISH messages. Each has the format of its payload, so that an MQTT
 *     will keeps its bytes
 * @param clusterName identifies the realm's incarnation
 * @param clientId of an MQTT session
 */
public record GuardedSession(
    long session,
    Uri realm,
    String authid,
    String authrole,
    String subject,
    List<String> roles,
    boolean isVouched,
    List<byte[]> testaments,
    Uri clusterName,
    @Trailing @Nullable String clientId) {

  /** Returns false if the session belonged to another realm with the same URI. */
  public boolean wasIn(Uri currentClusterName) {
    return clusterName.equals(currentClusterName);
  }

  /** Returns the approximate size of the testaments. */
  public long bytes() {
    return testaments.stream().mapToLong(bytes -> bytes.length).sum();
  }

  /** Rebuilds the client's identity from the reported fields. */
  public Principal principal() {
    Set<String> groups = new HashSet<>(roles);
    Rights rights = isVouched ? Rights.vouched(subject, groups) : new Rights(subject, groups);
    boolean isAnonymous =
        !isVouched
            && subject.equals(Rights.ANONYMOUS.subject())
            && groups.equals(Rights.ANONYMOUS.roles());
    Principal principal =
        new Principal(authid, authrole, "", "", Map.of(), isAnonymous ? Rights.ANONYMOUS : rights);
    return clientId == null ? principal : principal.withClientId(clientId);
  }

  /** Decodes the testaments, which borrow this record's bytes. */
  public List<Publish> testaments(Serializers serializers) {
    return testaments.stream()
        .map(bytes -> (Publish) serializers.of(formatOf(bytes)).read(Unpooled.wrappedBuffer(bytes)))
        .toList();
  }

  /** A message starts with a short list, whose first byte differs between the formats. */
  private static SerializerFormat formatOf(byte[] message) {
    if (message[0] == '[') {
      return SerializerFormat.JSON;
    }
    return (message[0] & 0xF0) == 0x90 ? SerializerFormat.MSGPACK : SerializerFormat.CBOR;
  }
}
