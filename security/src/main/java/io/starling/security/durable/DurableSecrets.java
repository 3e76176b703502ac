package io.starling.security.durable;

import io.starling.security.directory.Change;
import io.starling.security.token.BuiltMemory;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Stores keys and tickets in the same transaction as the directory change that they belong to.
 *
 * <p>Threads: safe for all; blocks on disk writes.
 */
public final class DurableSecrets implements SecretStore {

  private final DurableDirectory durable;

  public DurableSecrets(DurableDirectory durable) {
    this.durable = durable;
  }

  @Override
  public void checkRoom(Map<String, Long> growth, Consumer<Writing> change) {
    durable.checkRoom(growth, change);
  }

  @Override
  public BuiltMemory builtMemory() {
    return durable.builtMemory();
  }

  @Override
  public int incarnation(Uri realm) {
    return durable.incarnation(realm);
  }

  @Override
  public @Nullable Entry find(Uri realm, String kind, String id) {
    return durable.follower().find(realm, kind, id);
  }

  @Override
  public void follow(String kind, Follower follower) {
    durable.follower().follow(kind, follower);
  }

  @Override
  public void alongWith(BiConsumer<Change, Writing> consequence) {
    durable.alongWith(consequence);
  }

  @Override
  public <T extends @Nullable Object> T change(Function<Writing, T> change) {
    return durable.call((draft, proposal) -> change.apply(proposal));
  }
}
