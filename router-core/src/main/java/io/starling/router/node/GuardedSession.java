package io.starling.router.node;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.starling.router.port.Principal;
import io.starling.router.port.Principal.Rights;
import io.starling.router.session.LocalRealm;
import io.starling.router.session.Session;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What another node has to know of a session to tell of its end.
 *
 * @param testaments what is to be published then, as PUBLISH. It has the format of its payload if
 *     the guardian reads that, so that an MQTT will keeps its bytes
 * @param clusterName identifies the realm's incarnation; null if the session's node is older
 * @param clientId of an MQTT session. It comes last, where older nodes ignore it
 */
record GuardedSession(
    long session,
    Uri realm,
    String authid,
    String authrole,
    String subject,
    Set<String> roles,
    boolean isVouched,
    List<byte[]> testaments,
    @Nullable Uri clusterName,
    @Nullable String clientId) {

  static GuardedSession of(Session session, Serializers serializers, boolean keepsFormats) {
    Principal principal = session.principal();
    List<byte[]> testaments = new ArrayList<>();
    session.forEachTestament(
        testament -> {
          ByteBuf bytes = Unpooled.buffer();
          SerializerFormat format =
              keepsFormats && testament.payload() instanceof EncodedPayload encoded
                  ? encoded.format()
                  : SerializerFormat.CBOR;
          serializers.of(format).write(testament, bytes);
          testaments.add(ByteBufUtil.getBytes(bytes));
        });
    return new GuardedSession(
        session.id(),
        session.realm().settings().uri(),
        principal.authid(),
        principal.authrole(),
        principal.rights().subject(),
        principal.rights().roles(),
        principal.rights().isVouched(),
        testaments,
        session.realm().clusterName(),
        principal.rights().clientId());
  }

  /** Returns the session that another node has told. */
  static GuardedSession of(Object told) {
    List<?> values = (List<?>) told;
    Set<String> roles = new HashSet<>();
    ((List<?>) values.get(5)).forEach(role -> roles.add((String) role));
    return new GuardedSession(
        (Long) values.get(0),
        Uri.of((String) values.get(1)),
        (String) values.get(2),
        (String) values.get(3),
        (String) values.get(4),
        roles,
        (Boolean) values.get(6),
        ((List<?>) values.get(7)).stream().map(byte[].class::cast).toList(),
        values.size() > 8 ? Uri.of((String) values.get(8)) : null,
        values.size() > 9 ? (String) values.get(9) : null);
  }

  /** Returns the same as values for another node. */
  List<Object> values() {
    List<Object> values =
        new ArrayList<>(
            List.of(session, realm, authid, authrole, subject, roles, isVouched, testaments));
    values.add(Objects.requireNonNull(clusterName));
    if (clientId != null) {
      values.add(clientId);
    }
    return values;
  }

  /** Returns false if the session belonged to another realm with the same URI. */
  boolean wasIn(LocalRealm local) {
    return clusterName == null || clusterName.equals(local.clusterName());
  }

  /** About how many bytes the testaments take. */
  long bytes() {
    return testaments.stream().mapToLong(bytes -> bytes.length).sum();
  }

  /** Returns who the client was, as far as others can tell. */
  Principal principal() {
    Rights rights = isVouched ? Rights.vouched(subject, roles) : new Rights(subject, roles);
    boolean isAnonymous =
        !isVouched
            && subject.equals(Rights.ANONYMOUS.subject())
            && roles.equals(Rights.ANONYMOUS.roles());
    Principal principal =
        new Principal(authid, authrole, "", "", Map.of(), isAnonymous ? Rights.ANONYMOUS : rights);
    return clientId == null ? principal : principal.withClientId(clientId);
  }

  /** Returns the testaments, of which each borrows its bytes. */
  List<Publish> testaments(Serializers serializers) {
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
