package io.starling.postgres;

import io.starling.administration.AdminException;
import io.starling.kit.ClusterNodes;
import io.starling.kit.Messaging;
import io.starling.kit.RealmStore;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentHandler;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.document.Edit;
import io.starling.kit.job.JobRunner;
import io.starling.kit.report.Evidence;
import io.starling.kit.report.Status;
import io.starling.kit.report.Subject;
import io.starling.security.directory.Realm;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The outboxes of a cluster. All nodes know all outboxes, and one node runs each.
 *
 * <p>Threads: safe for all.
 */
final class Outboxes implements DocumentHandler<OutboxKeys> {

  /** A connection's buffers, with TLS, and the relay's thread and session. */
  private static final long RELAY_BYTES = 192 << 10;

  final DocumentStore<OutboxKeys> documents;
  final JobRunner<OutboxKeys, Relay> runner;

  private final ClusterNodes cluster;
  private final RealmStore realms;
  private final Messaging messaging;
  private final Databases databases;
  private final Map<Subject, Relay.Totals> totals = new ConcurrentHashMap<>();

  Outboxes(ClusterNodes cluster, RealmStore realms, Messaging messaging, Databases databases) {
    this.cluster = cluster;
    this.realms = realms;
    this.messaging = messaging;
    this.databases = databases;
    this.documents = new DocumentStore<>(new OutboxKind(), realms.documents(), this);
    this.runner = new JobRunner<>(cluster, realms, OutboxKind.NAME, (outbox, _) -> run(outbox));
    runner.includePaused(); // A paused outbox reserves its table.
    documents.open();
  }

  static Subject subject(Document<OutboxKeys> outbox) {
    return new Subject(outbox.realm(), OutboxKind.NAME, outbox.id());
  }

  private Relay run(Document<OutboxKeys> outbox) {
    Relay relay =
        new Relay(cluster, realms, messaging, databases, outbox, documents, totals(outbox));
    relay.start();
    return relay;
  }

  Relay.Totals totals(Document<OutboxKeys> outbox) {
    return totals.computeIfAbsent(subject(outbox), _ -> new Relay.Totals());
  }

  /** Returns the state of an owned outbox, unless it is starting. */
  Optional<Status> state(Document<OutboxKeys> outbox) {
    Relay relay = runner.job(outbox);
    return relay == null && outbox.isPaused()
        ? Optional.of(new Evidence().paused(true).statusOf(subject(outbox)))
        : Optional.ofNullable(relay).map(Relay::status);
  }

  Optional<Table.Counts> counts(Document<OutboxKeys> outbox) {
    return Optional.ofNullable(runner.job(outbox)).map(Relay::counts);
  }

  @Override
  public Map<String, @Nullable Object> status(Document<OutboxKeys> outbox) {
    return Map.of("node", runner.owner(outbox));
  }

  @Override
  public void changed(List<Change<OutboxKeys>> changes) {
    changes.stream()
        .filter(it -> it.after() == null)
        .forEach(it -> totals.remove(subject(it.latest())));
    runner.changed(changes);
  }

  /** Every node is charged for a relay, because any node can become its owner. */
  @Override
  public long memoryOf(Document<OutboxKeys> outbox, long limit) {
    return DocumentHandler.super.memoryOf(outbox, limit) + RELAY_BYTES;
  }

  @Override
  public void prepare(Edit<OutboxKeys> edit) {
    if (edit.action() != Edit.Action.LOAD) {
      return;
    }
    OutboxKeys outbox = edit.document().content();
    boolean isUnchanged = edit.before() != null && edit.before().content().equals(outbox);
    if (!isUnchanged && documents.editor().isFromTenant(edit.request())) {
      throw new AdminException(
          AdminException.NOT_AUTHORIZED,
          "outboxes use the node's database login, so only the master realm can load them");
    }
    if (!databases.has(outbox)) {
      edit.warn(Databases.missing(outbox));
    }
    String user = outbox.runAs();
    if (user != null && !outbox.runAsDeleted()) {
      prepareUser(edit, user);
    }
  }

  /** The configuration is loaded at each start, so only a call gives an outbox to a new user. */
  private void prepareUser(Edit<OutboxKeys> edit, String user) {
    Document<OutboxKeys> outbox = edit.document();
    Document<OutboxKeys> before = edit.before();
    if (edit.call() != null) {
      Realm realm = edit.realms(realms.directory()).realm(outbox.realm());
      if (realm == null || realm.user(user) == null) {
        throw AdminException.invalid("run_as: " + outbox.realm() + " has no user " + user);
      }
    } else if (before != null
        && before.content().runAsDeleted()
        && user.equals(before.content().runAs())) {
      edit.store(outbox.with(outbox.content().withDeletedUser()));
    }
  }

  @Override
  public List<Document<OutboxKeys>> detachedFrom(Uri realm, String username) {
    return documents.in(realm).stream()
        .filter(it -> username.equals(it.content().runAs()) && !it.content().runAsDeleted())
        .map(it -> it.with(it.content().withDeletedUser()))
        .toList();
  }

  @Override
  public void verify(List<Edit<OutboxKeys>> edits) {
    List<Document<OutboxKeys>> all = Edit.result(edits);
    for (Edit<OutboxKeys> edit : edits) {
      if (edit.action() == Edit.Action.LOAD) {
        all.forEach(other -> refuseConflict(edit.document().content(), other.content()));
      }
    }
  }

  @Override
  public void commit(List<Edit<OutboxKeys>> edits, SecretStore.Writing writing) {
    for (Edit<OutboxKeys> edit : edits) {
      if (edit.action() == Edit.Action.DELETE) {
        runner.forget(edit.document(), writing);
        StoredRole.remove(cluster, edit.document(), writing);
      }
    }
  }

  private void refuseConflict(OutboxKeys outbox, OutboxKeys other) {
    boolean hasSameName = outbox.name().equals(other.name());
    if (!outbox.equals(other) && (hasSameName || databases.shareTable(outbox, other))) {
      throw AdminException.invalid(
          String.format(
              Locale.ROOT,
              "the outbox %s of the realm %s has the same %s; delete it, or choose another",
              other.name(),
              other.realm(),
              hasSameName ? "name" : "table"));
    }
  }
}
