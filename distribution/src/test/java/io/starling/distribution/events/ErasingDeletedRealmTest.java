package io.starling.distribution.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.events.erasure.Eraser;
import io.starling.events.erasure.RealmErasures;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.MemorySecrets;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ErasingDeletedRealmTest implements Eraser.Target {
  private static final Uri DELETED = Uri.of("deleted");
  private static final Uri STAYING = Uri.of("staying");

  private final SecretStore store = new MemorySecrets(new SecurityDirectory());
  private final Eraser eraser = new Eraser(store);
  private final BlockingQueue<Uri> attempts = new LinkedBlockingQueue<>();

  @Test
  void aRealmThatIsDeletedDuringAnErasureIsNoFailure() throws InterruptedException {
    try (eraser) {
      eraser.start(this);

      erase(DELETED);
      erase(STAYING); // One thread erases, so the first attempt has ended then.

      assertThat(eraser.failures()).isEmpty();
    }
  }

  private void erase(Uri realm) throws InterruptedException {
    store.change(
        writing -> {
          writing.put(new SecretStore.Entry(realm, "event_erasure", "publication 7", "1 0", null));
          return true;
        });
    assertThat(attempts.take()).isEqualTo(realm);
  }

  @Override
  public long purgeLogs(Uri realm) throws IOException {
    attempts.add(realm);
    if (realm.equals(DELETED)) {
      eraser.realmRemoved(realm);
      throw new IOException("the history has been closed");
    }
    return 0;
  }

  @Override
  public long purgeOthers(Uri realm, RealmErasures erasures) {
    return 0;
  }
}
