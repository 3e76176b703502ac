package io.starling.mqtt.node;

import io.starling.administration.backup.EventArchive;
import io.starling.kit.data.Damage;
import io.starling.kit.data.Holding;
import io.starling.kit.data.Span;
import io.starling.kit.data.StoredData;
import io.starling.kit.report.Subject;
import io.starling.mqtt.persistent.SessionStore;
import io.starling.mqtt.persistent.state.SessionTable;
import io.starling.mqtt.persistent.state.VersionVector;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** The lifecycle of the MQTT sessions, which all nodes store, and of their queued messages. */
record SessionData(StoreThread sessions, Uri masterRealm, String node) implements StoredData {

  private static final long TIMEOUT_SECONDS = 2;

  static Subject queues(Uri masterRealm) {
    return new Subject(masterRealm, "mqtt", "queued messages");
  }

  @Override
  public List<Holding> holdings() throws IOException {
    if (!sessions.isRunning()) {
      return List.of();
    }
    try {
      return CompletableFuture.supplyAsync(this::list, task -> sessions.execute(_ -> task.run()))
          .orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS)
          .join();
    } catch (CompletionException failure) {
      throw new IOException("the MQTT session store does not answer", failure);
    }
  }

  /** The sessions count their own damage, because they learn from a repair what is left of it. */
  @Override
  public List<Damage> damage() {
    return List.of();
  }

  private List<Holding> list() {
    List<Holding> all = new ArrayList<>(replicated());
    long early = sessions.store().earlyMessages();
    if (early > 0) {
      all.add(
          Holding.local(new Subject(masterRealm, "mqtt", "messages before joining"), node, early));
    }
    return all;
  }

  private List<Holding> replicated() {
    SessionTable table = sessions.store().table();
    if (table.total().sessions() == 0 && table.total().messages() == 0) {
      return List.of();
    }
    VersionVector seen = table.seen();
    List<Span> changes =
        IntStream.range(0, seen.size())
            .mapToObj(i -> Span.of(Span.State.STORED, seen.origin(i), 1, seen.sequence(i)))
            .toList();
    return List.of(
        Holding.everywhere(new Subject(masterRealm, "mqtt", "session changes"), changes),
        Holding.replicated(
            queues(masterRealm), sessions.settings().replicas(), QueueSpans.of(table)));
  }

  @Override
  public boolean isRebuilding() {
    return sessions.store().isRebuilding() || sessions.store().isCopyingSessions();
  }

  @Override
  public void repair() {
    if (sessions.isRunning()) {
      sessions.execute(SessionStore::repair);
    }
  }

  /** Only the hand-over itself can find out whether other nodes take the messages. */
  @Override
  public void prepareHandOver() {}

  @Override
  public void handOver() throws IOException {
    sessions.handOver();
    if (sessions.store().earlyMessages() > 0) {
      throw new IOException("MQTT messages from before this node joined are not queued yet");
    }
  }

  /** A leaving node still confirms other nodes' hand-overs, and must not become their holder. */
  @Override
  public void suspendHandOver() {}

  @Override
  public void cancelHandOver() {
    if (sessions.isRunning()) {
      sessions.execute(SessionStore::cancelHandOver);
    }
  }

  @Override
  public Map<String, EventArchive> archives() {
    return Map.of(SessionArchive.NAME, new SessionArchive(sessions));
  }
}
