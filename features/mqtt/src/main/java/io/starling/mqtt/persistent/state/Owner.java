package io.starling.mqtt.persistent.state;

import io.starling.wamp.auth.Hashes;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The client that a session belongs to. Each user has their own client ids.
 *
 * @param incarnation of the realm, so that a new realm with an old name inherits nothing
 * @param user null for all anonymous clients
 * @param userCreatedMillis distinguishes the user from a deleted user of the same name
 * @param role the authrole, which a publication's receiver lists can name
 */
public record Owner(
    String realm,
    int incarnation,
    @Nullable String user,
    String clientId,
    long userCreatedMillis,
    String role) {

  /** The fixed cost of a session covers a user and a role of this length together. */
  private static final int USUAL_NAMES_LENGTH = 64;

  /** Shares the strings that many sessions have in common. */
  public Owner {
    realm = realm.intern();
    user = user == null ? null : user.intern();
    role = role.intern();
  }

  /** Returns the memory of the names, in bytes. A dynamic authenticator can accept long ones. */
  long memory() {
    int names = (user == null ? 0 : user.length()) + role.length();
    return 2L * (clientId.length() + Math.max(0, names - USUAL_NAMES_LENGTH));
  }

  /** Returns the id of the client's session, which is the same on all nodes. */
  public long id() {
    return hash(user == null ? "anonymous" : "user", String.valueOf(user), clientId);
  }

  /** Returns the id of the group that a shared subscription belongs to. */
  public long groupId(Subscription shared) {
    return hash("group", shared.group(), shared.topicFilter());
  }

  /** Returns whether another owner is the same client, and not only has the same {@link #id}. */
  public boolean isSameClient(Owner other) {
    return realm.equals(other.realm)
        && incarnation == other.incarnation
        && Objects.equals(user, other.user)
        && clientId.equals(other.clientId);
  }

  private long hash(String kind, String first, String second) {
    String text = realm + ' ' + incarnation + ' ' + kind + ' ' + first.length() + ' ' + first;
    byte[] digest = Hashes.sha256(text + second);
    return Math.max(1, ByteBuffer.wrap(digest).getLong() >>> 1);
  }
}
