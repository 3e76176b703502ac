package io.starling.tasks;

import io.starling.documents.json.Json;
import io.starling.security.authentication.LoginSecret;
import io.starling.tasks.run.TaskIds;
import java.util.List;
import java.util.UUID;

/**
 * Keeps the task keys of different HTTP endpoints and webhook paths apart.
 *
 * <p>Threads: safe for all.
 */
final class KeyScopes {

  private final LoginSecret secret;

  KeyScopes(LoginSecret secret) {
    this.secret = secret;
  }

  /** Returns a key's id within an endpoint and a source. Each can be empty. */
  UUID idOf(UUID plainId, String endpoint, String source) {
    return within(within(plainId, "endpoint", endpoint), "source", source);
  }

  private UUID within(UUID id, String kind, String name) {
    return name.isEmpty()
        ? id
        : TaskIds.of(secret.hmac(Json.write(List.of("task " + kind, name, TaskIds.text(id)))));
  }
}
