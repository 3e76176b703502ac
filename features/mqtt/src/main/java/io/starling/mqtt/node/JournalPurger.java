package io.starling.mqtt.node;

import io.starling.kit.RealmStore;
import io.starling.kit.history.Erasures;
import io.starling.security.token.SecretStore;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/**
 * Removes erased messages from this node's session journal. That rewrites the whole journal, so the
 * node notes which erasures it has finished, and does not repeat them at its next start.
 *
 * <p>Threads: one at a time.
 */
public final class JournalPurger implements Erasures.Purger {

  private static final String NOTE = "mqtt erasures";
  private static final long PATIENCE_SECONDS = 30;

  private final StoreThread sessions;
  private final Erasures erasures;
  private final RealmStore realms;

  /** The latest rewrite, which can outlast several calls, and the erasures that it covers. */
  private CompletableFuture<Long> rewrite = new CompletableFuture<>();

  private String rewriteVersion = "";

  /** Purges nothing yet. */
  public JournalPurger(StoreThread sessions, Erasures erasures, RealmStore realms) {
    this.sessions = sessions;
    this.erasures = erasures;
    this.realms = realms;
  }

  @Override
  public long purge() throws IOException {
    String version = Long.toString(erasures.version());
    SecretStore.Entry note =
        new SecretStore.Entry(realms.masterRealm(), SecretStore.UNSHARED, NOTE, version, null);
    if (!sessions.host().hasJournal()
        || note.equals(realms.secrets().find(note.realm(), note.kind(), note.id()))) {
      return 0;
    }
    if (!version.equals(rewriteVersion)) {
      CompletableFuture<Long> next = new CompletableFuture<>();
      sessions.execute(store -> store.purge(next::complete));
      rewrite = next;
      rewriteVersion = version;
    }
    long erased = awaitRewrite();
    realms
        .secrets()
        .change(
            writing -> {
              writing.putUnmetered(note);
              return true;
            });
    return erased;
  }

  private long awaitRewrite() throws IOException {
    try {
      return rewrite.get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    } catch (TimeoutException | ExecutionException unfinished) {
      throw new IOException("the MQTT session journal has not been rewritten yet", unfinished);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while the MQTT session journal is rewritten", interrupted);
    }
  }
}
