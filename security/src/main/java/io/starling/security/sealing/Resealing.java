package io.starling.security.sealing;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.store.Entry;
import io.starling.store.Key;
import io.starling.store.Store;
import io.starling.store.Transaction;
import java.util.concurrent.CompletionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Re-encrypts all values of a store with the current key. */
public final class Resealing {
  private static final Logger LOG = LoggerFactory.getLogger(Resealing.class);

  /** Names the key that all values are encrypted with. */
  private static final Key SEALED_WITH = new Key("", "store", "sealed-with");

  private Resealing() {}

  /**
   * Rewrites the store if it was written with another key, or none. This takes two checkpoints,
   * because the store also keeps the previous one. Blocks on the disk.
   */
  public static void run(Store store, KeyRing keys) {
    Entry last = store.get(SEALED_WITH);
    String before = last == null ? "" : new String(last.value(), UTF_8);
    if (before.equals(keys.currentId())) {
      return;
    }
    try {
      store.checkpoint().join();
      store.commit(new Transaction().put(SEALED_WITH, keys.currentId().getBytes(UTF_8))).join();
      store.checkpoint().join();
      LOG.atInfo()
          .addKeyValue("key", keys.currentId())
          .log("all stored data is encrypted with this key; the other keys are no longer needed");
    } catch (CompletionException e) {
      LOG.atWarn()
          .setCause(e)
          .log("the stored data could not be re-encrypted; the next start retries");
    }
  }
}
