package io.starling.tasks;

import io.starling.documents.json.Json;
import io.starling.security.authentication.LoginSecret;
import io.starling.tasks.run.TaskIds;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Keeps the task keys of different HTTP endpoints and webhook paths apart. That waits until no
 * member runs a version that would derive another id, and so start a repeated task twice.
 *
 * <p>Threads: safe for all.
 */
final class KeyScopes {

  /** The only cluster protocol version whose nodes have tasks without scopes. */
  private static final int UNSCOPED_PROTOCOL = 8;

  private final LoginSecret secret;
  private final Supplier<Set<String>> members;
  private final Set<String> older = ConcurrentHashMap.newKeySet();

  KeyScopes(LoginSecret secret, Supplier<Set<String>> members) {
    this.secret = secret;
    this.members = members;
  }

  void linked(String member, int protocol) {
    if (protocol == UNSCOPED_PROTOCOL) {
      older.add(member);
    } else {
      older.remove(member);
    }
  }

  /** Returns a key's id within an endpoint and a source. Each can be empty. */
  UUID idOf(UUID plainId, String endpoint, String source) {
    return older.isEmpty() || Collections.disjoint(older, members.get())
        ? within(within(plainId, "endpoint", endpoint), "source", source)
        : plainId;
  }

  private UUID within(UUID id, String kind, String name) {
    return name.isEmpty()
        ? id
        : TaskIds.of(secret.hmac(Json.write(List.of("task " + kind, name, TaskIds.text(id)))));
  }
}
