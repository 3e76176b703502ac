package io.starling.mqtt.persistent.replica;

import io.starling.mqtt.persistent.state.Batch;
import io.starling.mqtt.persistent.state.Change;
import io.starling.mqtt.persistent.state.Mailbox;
import io.starling.mqtt.persistent.state.Progress;
import io.starling.mqtt.persistent.state.SessionRecord;
import io.starling.mqtt.persistent.state.SessionTable;
import io.starling.mqtt.persistent.state.VersionVector;
import io.starling.router.loop.LongMap;
import java.util.function.Consumer;

/**
 * Ends the sessions on a reverted disk whose tombstones the other nodes have already dropped. A
 * node that has seen a session's record, and omits it from a full snapshot, has also seen its end.
 */
final class MissedEndings {
  private final SessionTable table;
  private final Environment environment;
  private final Consumer<Change> writer;

  /** The sessions from the disk that no other node has mentioned yet. */
  private LongMap<SessionRecord.Version> unconfirmed = new LongMap<>();

  /** Covers the changes that have written those sessions. */
  private VersionVector written = VersionVector.EMPTY;

  MissedEndings(SessionTable table, Environment environment, Consumer<Change> writer) {
    this.table = table;
    this.environment = environment;
    this.writer = writer;
  }

  /** Notes the sessions of a table that was just loaded from an intact journal. */
  void loaded() {
    written = table.horizon();
    for (Mailbox mailbox : table.mailboxes()) {
      SessionRecord session = mailbox.session();
      if (session != null) {
        unconfirmed.put(mailbox.id(), session.version());
      }
    }
  }

  void received(Batch batch) {
    if (isPending()) {
      for (Change change : batch.changes()) {
        if (change instanceof Change.Update update) {
          unconfirmed.remove(update.id());
        }
      }
      if (!isPending()) {
        finish();
      }
    }
  }

  /** Takes the position of a node whose sessions have all been {@link #received}. */
  void receivedAll(VersionVector reached) {
    unconfirmed.forEach(
        (id, version) -> {
          long latest = written.get(version.writer());
          Mailbox mailbox = table.find(id);
          if (mailbox != null && latest > 0 && reached.get(version.writer()) >= latest) {
            end(mailbox, version.epoch(), reached);
          }
        });
  }

  /** A client that has connected since the start keeps its session. */
  private void end(Mailbox mailbox, long epoch, VersionVector reached) {
    SessionRecord session = mailbox.session();
    if (session != null && session.version().epoch() == epoch) {
      SessionRecord.Version next = session.version().by(environment.origin());
      writer.accept(
          new Change.Update(mailbox.id(), session.ended(next, environment.latestMillis())));
      writer.accept(new Change.Advance(mailbox.id(), mailbox.end().min(reached), Progress.NONE));
    }
  }

  boolean isPending() {
    return !unconfirmed.isEmpty();
  }

  /** Frees the memory, because no further snapshot is expected. */
  void finish() {
    unconfirmed = new LongMap<>();
  }
}
