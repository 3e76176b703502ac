package io.starling.security.durable;

import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.Grant;
import io.starling.store.Insistence;
import io.starling.store.Key;
import io.starling.store.StoreException;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Completes a merge with ordinary writes, which also reach other nodes and backups.
 *
 * <p>Threads: safe for all; never waits for the store.
 */
final class MergeRepairs {

  private static final Logger LOG = LoggerFactory.getLogger(MergeRepairs.class);

  private final DurableDirectory directory;

  MergeRepairs(DurableDirectory directory) {
    this.directory = directory;
  }

  /** Removes the objects that other nodes had removed before this one declared them. */
  void remove(List<Key> objects) {
    objects.stream()
        .collect(Collectors.groupingBy(key -> Uri.of(key.realm())))
        .forEach(
            (realm, keys) ->
                start(
                    realm, keys.toString(), (draft, _) -> Declarations.remove(draft, realm, keys)));
  }

  /** Takes the revoked permissions out of a realm's grants. */
  void revoke(Uri realm) {
    start(
        realm,
        "revoked permissions",
        (_, proposal) ->
            proposal.updated(CarriedPermissions.withoutRevoked(proposal.seen(), realm)));
  }

  /** Writes an {@linkplain OverruledDenials overruled denial} again. */
  void restore(Key key, Grant denial) {
    Uri realm = Uri.of(key.realm());
    start(
        realm,
        key.toString(),
        (draft, _) -> {
          try {
            draft.addGrants(realm, List.of(denial));
          } catch (IllegalArgumentException _) {
            // Its user or group was deleted, and a namesake must not inherit the denial.
          }
        });
  }

  private void start(Uri realm, String objects, BiConsumer<SecurityDirectory, Proposal> repair) {
    Consumer<StoreException> report =
        failure ->
            LOG.atError()
                .addKeyValue("error", failure.getMessage())
                .addKeyValue("realm", realm)
                .addKeyValue("objects", objects)
                .log("cannot finish merging the changes of other nodes");
    Thread.startVirtualThread(
        () -> {
          try {
            Insistence.run(() -> write(realm, repair), report);
          } catch (StoreException failure) {
            report.accept(failure);
          }
        });
  }

  private void write(Uri realm, BiConsumer<SecurityDirectory, Proposal> repair) {
    directory.call(
        (draft, proposal) -> {
          proposal.markAsRepair();
          if (draft.realm(realm) != null) {
            repair.accept(draft, proposal);
          }
          return true;
        });
  }
}
