package io.starling.events.consumer.definition;

import io.starling.security.authorization.ProtectedProcedures;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/**
 * Keeps clients from forging events: the procedures that consumers call can be called by others
 * only with a grant that names them.
 *
 * <p>Threads: safe for all.
 */
public final class HandlerGuard implements ProtectedProcedures {

  private final Definitions definitions;

  public HandlerGuard(Definitions definitions) {
    this.definitions = definitions;
  }

  @Override
  public @Nullable String protector(Uri realm, Uri procedure) {
    String name = definitions.protector(realm, procedure);
    return name == null ? null : "consumer " + name;
  }

  @Override
  public long version() {
    return definitions.protectionVersion();
  }
}
