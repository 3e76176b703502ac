package io.starling.tasks;

import io.starling.documents.json.Json;
import io.starling.router.port.Capability;
import io.starling.security.authentication.LoginSecret;
import io.starling.tasks.run.TaskIds;
import java.util.List;
import java.util.UUID;

/**
 * Keeps the task keys of different HTTP endpoints and webhook paths apart. That waits until no
 * member runs a version that would derive another id, and so start a repeated task twice.
 *
 * <p>Threads: safe for all.
 */
final class KeyScopes {

  private final LoginSecret secret;
  private final OlderMembers older;

  KeyScopes(LoginSecret secret, OlderMembers older) {
    this.secret = secret;
    this.older = older;
  }

  /** Returns a key's id within an endpoint and a source. Each can be empty. */
  UUID idOf(UUID plainId, String endpoint, String source) {
    return older.lack(Capability.TASK_KEY_SCOPES)
        ? plainId
        : within(within(plainId, "endpoint", endpoint), "source", source);
  }

  private UUID within(UUID id, String kind, String name) {
    return name.isEmpty()
        ? id
        : TaskIds.of(secret.hmac(Json.write(List.of("task " + kind, name, TaskIds.text(id)))));
  }
}
