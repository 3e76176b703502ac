package io.starling.openid;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.starling.openid.provider.Grant;
import io.starling.security.token.SecretStore;
import io.starling.security.token.SecretStore.Entry;
import io.starling.settings.Secret;
import io.starling.testing.FullTier;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A provider controls the size of what a login stores. */
@FullTier
class StoredLoginsTest {

  private static final String GRANT = "unarchived_login_grant";

  @RegisterExtension final Site site = new Site();

  @Test
  void aHugeRefreshTokenIsRefusedAtTheLoginAndAtARefresh() {
    Tab tab = site.loggedIn().joined();
    site.provider.refreshTokenPadding = 240_000;

    assertThat(site.browser().logIn("u2", "s2").body()).contains("larger than 64 KiB");
    site.advance(Duration.ofMinutes(8));

    assertThat(tab.closeReason()).isEqualTo(Site.ENDED);
    assertThat(grants()).isEmpty();
  }

  @Test
  void refreshesGrowOnlyWithinTheQuotaAndAFullRealmStillRotatesTokens() {
    site.node.limitStore(500_000);
    for (int i = 0; i < 12; i++) {
      site.browser().logIn("u" + i, "s" + i);
    }
    site.provider.refreshTokenPadding = 50_000;
    site.advance(Duration.ofMinutes(8));
    await().until(() -> site.refreshes("accepted") + site.refreshes("refused") == 12);
    int kept = grants().size();
    assertThat(kept).isBetween(1, 4);

    site.advance(Duration.ofMinutes(8));

    await().until(() -> site.refreshes("accepted") == 2 * kept);
  }

  @Test
  void aHugeGrantOfAnOlderReleaseIsDeletedAndOtherLoginsRemain() {
    Browser huge = site.loggedIn();
    Entry stored = grants().getFirst();
    Browser other = site.browser();
    other.logIn("u2", "s2");
    String value =
        Grant.read(stored.value()).withRefreshToken(Secret.of("x".repeat(240_000))).write();
    site.node
        .secrets()
        .change(
            writing -> {
              writing.put(new Entry(stored.realm(), GRANT, stored.id(), value, null));
              return true;
            });

    site.restart();
    site.feature.sweep();

    await().until(() -> site.node.secrets().find(stored.realm(), GRANT, stored.id()) == null);
    await().until(() -> other.verify() == 200);
    assertThat(huge.verify()).isEqualTo(401);
  }

  private List<Entry> grants() {
    CompletableFuture<List<Entry>> all = new CompletableFuture<>();
    site.node
        .secrets()
        .follow(GRANT, kept -> all.complete(kept.stream().map(SecretStore.Kept::after).toList()));
    return all.join();
  }
}
