package io.starling.security.durable;

import io.starling.store.Commit;
import io.starling.store.Entry;
import io.starling.store.Key;
import io.starling.store.Listener;
import io.starling.store.Store;
import io.starling.store.View;
import io.starling.wamp.uri.Uri;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Reports the realms in which a grant {@linkplain CarriedPermissions carries} a revoked permission.
 *
 * <p>Threads: safe for all; never waits for the store.
 */
final class RevocationWatch implements Listener {

  private final Store store;
  private final Consumer<Uri> onRevoked;

  /**
   * The realms to check, because a grant has new marks or a witness was removed. A realm stays here
   * until its grants have replicated completely.
   */
  private final Set<String> unchecked = new TreeSet<>();

  RevocationWatch(Store store, Consumer<Uri> onRevoked) {
    this.store = store;
    this.onRevoked = onRevoked;
  }

  synchronized void start() {
    store.listen(this).entries().forEach(entry -> note(entry.key(), entry));
    check();
  }

  @Override
  public synchronized void changed(Commit commit) {
    commit.changes().forEach(change -> note(change.key(), change.after()));
    check();
  }

  private void note(Key key, @Nullable Entry entry) {
    if (entry == null
        ? key.type().equals(CarriedPermissions.WITNESS)
        : key.type().equals(EntryForms.GRANT) && entry.fields().size() > 1) {
      unchecked.add(key.realm());
    }
  }

  private void check() {
    View view = store.view();
    unchecked.stream()
        .map(Uri::of)
        .filter(realm -> !CarriedPermissions.withoutRevoked(view, realm).grants().isEmpty())
        .forEach(onRevoked);
    unchecked.removeIf(
        realm ->
            view.entries(realm, EntryForms.GRANT)
                .flatMap(entry -> entry.cells().stream())
                .allMatch(cell -> view.clock().has(cell.dot())));
  }
}
