package io.starling.mqtt.node;

import io.starling.kit.RealmStore;
import io.starling.kit.history.Erasures;
import io.starling.security.token.SecretStore;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Removes erased messages from this node's session journal. That rewrites the whole journal, so the
 * node notes which erasures it has finished, and does not repeat them at its next start. Large
 * queues are rewritten in the background, once for all erasures of a period.
 *
 * <p>Threads: one at a time, except for {@link #remains}.
 */
public final class JournalPurger implements Erasures.Purger {

  private static final String NOTE = "mqtt erasures";
  private static final long PATIENCE_SECONDS = 30;

  /** An erasure waits for the rewrite of queues up to this size, which takes about 0.1 s. */
  private static final long AWAITED_BYTES_MAX = 8 << 20;

  private final StoreThread sessions;
  private final Erasures erasures;
  private final RealmStore realms;

  /** The latest rewrite, which can outlast several calls, and the erasures that it covers. */
  private CompletableFuture<Long> rewrite = CompletableFuture.completedFuture(0L);

  private String rewriteVersion = "";
  private volatile boolean isDeferred;

  /** Purges nothing yet. */
  public JournalPurger(StoreThread sessions, Erasures erasures, RealmStore realms) {
    this.sessions = sessions;
    this.erasures = erasures;
    this.realms = realms;
  }

  @Override
  public long purge() throws IOException {
    String version = Long.toString(erasures.version());
    if (!sessions.host().hasJournal() || isFinished(version)) {
      return 0;
    }
    CompletableFuture<Long> bytes = new CompletableFuture<>();
    sessions.execute(store -> bytes.complete(store.table().total().bytes()));
    if (await(bytes) > AWAITED_BYTES_MAX) {
      isDeferred = true;
      return 0;
    }
    long erased = await(rewriteFor(version));
    finish(version);
    return erased;
  }

  @Override
  public void purgeDeferred() {
    String version = Long.toString(erasures.version());
    if (isDeferred && rewrite.isDone() && rewriteFor(version).isDone()) {
      finish(version);
    }
  }

  /** Names the copies whose removal is deferred. */
  public List<String> remains() {
    return isDeferred
        ? List.of(
            "any copies in the MQTT session journal; they are never delivered, and leave the disk"
                + " within a few minutes")
        : List.of();
  }

  private CompletableFuture<Long> rewriteFor(String version) {
    if (!version.equals(rewriteVersion)) {
      CompletableFuture<Long> next = new CompletableFuture<>();
      sessions.execute(store -> store.purge(next::complete));
      rewrite = next;
      rewriteVersion = version;
    }
    return rewrite;
  }

  private SecretStore.Entry noteOf(String version) {
    return new SecretStore.Entry(realms.masterRealm(), SecretStore.UNSHARED, NOTE, version, null);
  }

  private boolean isFinished(String version) {
    SecretStore.Entry note = noteOf(version);
    return note.equals(realms.secrets().find(note.realm(), note.kind(), note.id()));
  }

  private void finish(String version) {
    realms
        .secrets()
        .change(
            writing -> {
              writing.putUnmetered(noteOf(version));
              return true;
            });
    isDeferred = false;
  }

  private static long await(CompletableFuture<Long> answer) throws IOException {
    try {
      return answer.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    } catch (TimeoutException | ExecutionException unfinished) {
      throw new IOException("the MQTT session journal has not been rewritten yet", unfinished);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while the MQTT session journal is rewritten", interrupted);
    }
  }
}
