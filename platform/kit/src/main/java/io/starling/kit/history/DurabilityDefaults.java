package io.starling.kit.history;

import io.starling.kit.ClusterNodes;
import io.starling.kit.RealmStore;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.document.Edit;
import io.starling.kit.job.JobRunner;
import io.starling.router.loop.GuardedWork;
import io.starling.security.directory.Change;
import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an outgoing entry without the key {@code durable} is durable. It is if one
 * durable history, which is not too small, stores all its topics. Any other entry stays live, so
 * that all its events cross, in order.
 *
 * <p>The decision is stored with the document: such an entry is durable while it has a start
 * position. A load decides at once. If a history is added or removed later, the document's owner
 * stores the new decision, which restarts the job like an edit.
 *
 * <p>Threads: safe for all. It has a thread while a stored decision may be outdated.
 *
 * @param <T> the documents' content
 */
public final class DurabilityDefaults<T> {

  private static final Duration RETRY_PERIOD = Duration.ofSeconds(1);

  /** An outgoing entry, and its present durability. */
  public record Entry(Uri realm, MatchPolicy match, Uri topic, Durability durability) {}

  /** Says whether entries are to be durable. */
  @FunctionalInterface
  public interface Decision {
    boolean isDurable(Entry entry);
  }

  /** What a kind of document provides. */
  public interface Contents<T> {

    /** Returns the outgoing entries. It must not block. */
    List<Entry> outgoingEntries(T content);

    /** Returns the content with a decision. Entries that become durable start now. It may block. */
    T withDecision(T content, Decision decision);
  }

  private final ClusterNodes cluster;
  private final RealmStore realms;
  private final DocumentStore<T> documents;
  private final JobRunner<T, ?> runner;
  private final Contents<T> contents;
  private final GuardedWork rounds = new GuardedWork("durability");

  // Guarded by this.
  private boolean isRunning;
  private boolean isDue;
  private boolean hasThread;

  /** Decides nothing for stored documents until {@link #start}. */
  public DurabilityDefaults(
      ClusterNodes cluster,
      RealmStore realms,
      DocumentStore<T> documents,
      JobRunner<T, ?> runner,
      Contents<T> contents) {
    this.cluster = cluster;
    this.realms = realms;
    this.documents = documents;
    this.runner = runner;
    this.contents = contents;
    realms
        .directory()
        .onChange(
            change -> {
              if (change instanceof Change.DefinitionChanged
                  || change instanceof Change.RealmAdded) {
                reviewSoon();
              }
            });
  }

  /** Reviews the stored documents; blocks. Call it before their jobs start. */
  public void start() {
    synchronized (this) {
      isRunning = true;
    }
    if (!attemptReview()) {
      reviewSoon();
    }
  }

  public synchronized void stop() {
    isRunning = false;
  }

  /**
   * Returns the decision for a document that is being loaded. Every starting node loads its files,
   * so an existing document from a file is left to its owner, which decides in {@link #start}.
   */
  public Decision ofLoad(Edit<T> edit) {
    boolean mayBecomeDurable = edit.call() != null || edit.before() == null;
    return decision(edit.realms(realms.directory()), mayBecomeDurable);
  }

  private Decision currentDecision() {
    return decision(realms.directory(), true);
  }

  private static Decision decision(SecurityDirectory directory, boolean mayBecomeDurable) {
    return entry -> {
      Durability present = entry.durability();
      Realm realm = directory.realm(entry.realm());
      return switch (present) {
        case LIVE, DURABLE -> present.isDurable();
        case DURABLE_BY_DEFAULT -> isStored(realm, entry);
        case LIVE_BY_DEFAULT ->
            mayBecomeDurable
                && realm != null
                && isStored(realm, entry)
                && DurableHistories.outlastsLiveBuffer(realm, entry.match(), entry.topic());
      };
    };
  }

  /** No history stores the router's own events. */
  private static boolean isStored(@Nullable Realm realm, Entry entry) {
    Uri topic = entry.topic();
    return !topic.isInNamespace("wamp")
        && !topic.isInNamespace("starling")
        && DurableHistories.isDurable(realm, entry.match(), topic.text());
  }

  /** Schedules a review of the stored decisions. Call it when documents have changed. */
  public synchronized void reviewSoon() {
    isDue = true;
    if (isRunning && !hasThread && !documents.all().isEmpty()) {
      hasThread = true;
      Thread.ofVirtual().name("starling-durability").start(this::reviewUntilSettled);
    }
  }

  private void reviewUntilSettled() {
    try {
      boolean isSettled = true;
      while (beginRound(isSettled)) {
        isSettled = attemptReview();
        if (!isSettled) {
          Thread.sleep(RETRY_PERIOD);
        }
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized boolean beginRound(boolean isSettled) {
    hasThread = isRunning && (isDue || !isSettled);
    isDue = false;
    return hasThread;
  }

  /** Returns whether all stored decisions are current. */
  private boolean attemptReview() {
    return rounds.attempt(this::review)
        && documents.all().stream().noneMatch(it -> differs(it, currentDecision()));
  }

  private void review() {
    for (Document<T> document : documents.all()) {
      Decision decision = currentDecision();
      if (differs(document, decision) && runner.owns(document) && !cluster.isFenced()) {
        realms.secrets().change(_ -> true); // Waits until the router knows a new history.
        store(document, document.with(contents.withDecision(document.content(), decision)));
      }
    }
  }

  private boolean differs(Document<T> document, Decision decision) {
    return contents.outgoingEntries(document.content()).stream()
        .anyMatch(entry -> decision.isDurable(entry) != entry.durability().isDurable());
  }

  /** The document does not become newer, so a concurrent edit on any node wins. */
  @SuppressWarnings("ReferenceEquality") // Every change replaces the instance.
  private void store(Document<T> before, Document<T> after) {
    realms
        .secrets()
        .change(
            writing -> {
              if (documents.find(before.realm(), before.id()) == before) {
                writing.putFirstWins(documents.entry(after));
              }
              return true;
            });
  }
}
