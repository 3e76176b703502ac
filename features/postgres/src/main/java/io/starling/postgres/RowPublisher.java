package io.starling.postgres;

import io.starling.kit.ClusterNodes;
import io.starling.kit.Messaging;
import io.starling.kit.document.Document;
import io.starling.kit.outbox.Outbox;
import io.starling.kit.outbox.Outbox.Entry;
import io.starling.kit.outbox.Pacing;
import io.starling.kit.session.UserSession;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.RefusalKind;
import io.starling.router.port.TaskUris;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.User;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.Serializer;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.text.FailureText;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The session through which an outbox publishes. The router checks its permissions, contracts and
 * limits like a client's.
 *
 * <p>Threads: confined to one thread, which it blocks.
 */
final class RowPublisher implements AutoCloseable {

  /** A batch ends before the database ends its transaction. */
  private static final Pacing PACING =
      new Pacing(Batch.ROWS_MAX, 1, Table.SILENCE_MAX.minusSeconds(5));

  /** After this time, the rest of a batch is left to the next transaction. */
  private static final Duration SENDING_MAX = Duration.ofSeconds(1);

  private static final Duration SUBSCRIBER_PATIENCE = Duration.ofSeconds(10);

  private final ClusterNodes cluster;
  private final SecurityDirectory directory;
  private final Document<OutboxKeys> document;
  private final UserSession session;
  private final Serializer json = new Serializers().of(SerializerFormat.JSON);
  private final PayloadReader payloads = new PayloadReader(Serializers.NESTING_MAX);
  private long chain;

  /** How many more rows may repeat a batch of an earlier session, on this node or another. */
  private int rowsInDoubt = 10 * Batch.ROWS_MAX;

  RowPublisher(
      ClusterNodes cluster,
      SecurityDirectory directory,
      Messaging messaging,
      Document<OutboxKeys> document)
      throws IOException, InterruptedException {
    this.cluster = cluster;
    this.directory = directory;
    this.document = document;
    CompletableFuture<UserSession> opening = open(directory, messaging, document);
    try {
      this.session = await(opening, System.nanoTime());
    } catch (IOException | InterruptedException e) {
      var _ = opening.thenAccept(UserSession::close);
      throw e;
    }
  }

  private static CompletableFuture<UserSession> open(
      SecurityDirectory directory, Messaging messaging, Document<OutboxKeys> document)
      throws IOException {
    UserSession.Identity user = identity(directory, document);
    return user == null
        ? UserSession.openAsBridge(
            messaging::connect,
            messaging.origin(),
            document.realm(),
            "postgres." + document.id(),
            _ -> {})
        : UserSession.open(messaging::connect, messaging.origin(), user, _ -> {});
  }

  /** Returns the user of {@code run_as}, or null if the outbox has none. */
  private static UserSession.@Nullable Identity identity(
      SecurityDirectory directory, Document<OutboxKeys> document) throws IOException {
    String name = document.content().runAs();
    if (name == null) {
      return null;
    }
    if (document.content().runAsDeleted()) {
      throw new IOException(
          "run_as: the user "
              + name
              + " was deleted, or is newer than the outbox; load the outbox again");
    }
    Realm realm = directory.realm(document.realm());
    User user = realm == null ? null : realm.user(name);
    if (realm == null || user == null || !realm.isEnabled(user)) {
      throw new IOException("run_as: the user " + name + " is missing or disabled");
    }
    return new UserSession.Identity(realm, name, directory.createdMillis(realm.uri(), name));
  }

  /** Fails if the session cannot publish any row, so that no row is set aside for that reason. */
  void verify() throws IOException {
    identity(directory, document);
    if (session.interrupted().isDone()) {
      throw new IOException(session.interrupted().join());
    }
    if (cluster.isFenced()) {
      throw new IOException("this node waits for the other members, which may have taken over");
    }
    if (isIsolated()) {
      throw new IOException(
          "this node reaches no other member, so it leaves the rows to the others; if they have"
              + " stopped, start one, or remove them as the alarm node_down describes");
    }
  }

  /**
   * An isolated node would store the events on one disk, and keep them from the other nodes'
   * subscribers. With only one other member, that member could do no better.
   */
  private boolean isIsolated() {
    return cluster.nodes().size() == 1 && cluster.awaitedMembers().size() > 2;
  }

  /** Publishes rows in order until one has to wait, and notes their outcomes in the batch. */
  void publish(List<Row> rows, Batch batch) throws IOException, InterruptedException {
    Outbox<Row, Long> outbox = new Outbox<>(PACING, System::nanoTime, ThreadLocalRandom.current());
    rows.forEach(row -> outbox.add(row, 0, null));
    long start = System.nanoTime();
    if (rowsInDoubt > 0) {
      await(session.lookUpIds(rows.stream().flatMap(this::planned).toList()), start);
      verify();
    }
    session.beginBatch(SUBSCRIBER_PATIENCE);
    do {
      chain++;
      Map<Entry<Row>, CompletableFuture<CallOutcome>> sent = new LinkedHashMap<>();
      for (Entry<Row> next = outbox.next(); next != null; next = outbox.next()) {
        outbox.send(next);
        sent.put(next, send(next.message()));
      }
      for (var each : sent.entrySet()) {
        if (settle(each.getKey().message(), await(each.getValue(), start), batch)) {
          outbox.done(each.getKey());
        } else {
          outbox.retry(each.getKey(), Duration.ZERO, null);
        }
      }
    } while (outbox.hasQueued()
        && batch.refusal == null
        && System.nanoTime() - start < SENDING_MAX.toNanos());
    await(session.endBatch(), start);
    verify();
    rowsInDoubt = Math.max(0, rowsInDoubt - batch.done.size());
  }

  /** Notes that no row is pending, so that no later row can be a repetition. */
  void caughtUp() {
    rowsInDoubt = 0;
  }

  private Stream<Publish> planned(Row row) {
    try {
      return row.isTask()
          ? Stream.empty()
          : Stream.of(
              new Publish(
                  1, row.options(document.id(), chain), Uri.of(row.topic()), Payload.EMPTY));
    } catch (IllegalArgumentException | ProtocolViolation _) {
      return Stream.empty(); // Sending sets the row aside.
    }
  }

  private CompletableFuture<CallOutcome> send(Row row) {
    try {
      if (row.isTask() && document.content().runAs() == null) {
        throw new IllegalArgumentException("a task needs an owner; set the outbox's run_as");
      }
      Payload payload = row.payload(json);
      payloads.checkValues(payload);
      return row.isTask()
          ? session.call(TaskUris.START, payload, row.taskOptions())
          : session.publish(Uri.of(row.topic()), payload, row.options(document.id(), chain));
    } catch (IllegalArgumentException | ProtocolViolation invalid) {
      return CompletableFuture.completedFuture(
          CallOutcome.Failure.of(WampUris.INVALID_ARGUMENT, FailureText.of(invalid)));
    }
  }

  /** Returns false if the row has to be sent again. */
  static boolean settle(Row row, CallOutcome outcome, Batch batch) {
    if (!(outcome instanceof CallOutcome.Failure failure)) {
      batch.done.add(row.id());
      return true;
    }
    RefusalKind kind = RefusalKind.of(failure.error().text(), failure.kwargs());
    switch (kind.retry()) {
      case NEEDLESS -> {
        batch.done.add(row.id());
        batch.superseded += kind == RefusalKind.SUPERSEDED ? 1 : 0;
      }
      case MAY_HELP, AFTER_CORRECTION -> batch.setAside(row.id(), failure.text());
      case HELPS -> {
        if (batch.refusal == null && kind != RefusalKind.OUT_OF_ORDER) {
          batch.refusal = "row " + row.id() + " waits: " + failure.text();
        }
      }
    }
    return !kind.isTransient();
  }

  private static <T extends @Nullable Object> T await(CompletableFuture<T> answer, long start)
      throws IOException, InterruptedException {
    try {
      return answer.get(
          start + PACING.silenceMax().toNanos() - System.nanoTime(), TimeUnit.NANOSECONDS);
    } catch (ExecutionException e) {
      throw new IOException(FailureText.of(e.getCause()), e);
    } catch (TimeoutException e) {
      throw new IOException("the router has not confirmed a batch; see 'starling alarm list'", e);
    }
  }

  @Override
  public void close() {
    session.close();
  }
}
