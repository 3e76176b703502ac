package io.starling.kit.report;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.security.directory.Change;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class LossesTest {
  private static final Uri SHOP = Uri.of("com.shop");
  private static final Uri CROWDED = Uri.of("com.crowded");
  private static final Subject MAILS = new Subject(SHOP, "connector", "a \"quoted\" name");
  private static final LossCause FULL = LossCause.live("queue_full", "full", "wait");
  private static final LossCause EXPIRED = LossCause.durable("expired", "old", "hurry");

  private final SharedStore store = new SharedStore();
  private final Queue<Runnable> saves = new ArrayDeque<>();
  private final Losses a = start("a");
  private final Losses b = start("b");

  private Losses start(String node) {
    return new Losses(
        node, store, Set.of(SHOP, CROWDED)::contains, InstantSource.system(), saves::add);
  }

  private void save() {
    for (int waiting = saves.size(); waiting > 0; waiting--) {
      saves.remove().run();
    }
  }

  @Test
  void totalsAreTheSumOfAllNodesAndSurviveARestart() {
    a.count(MAILS, FULL, 2);
    b.count(MAILS, FULL, 3);
    b.count(MAILS, EXPIRED, 1);
    save();

    Losses restarted = start("a");
    restarted.count(MAILS, FULL, 1);

    assertThat(restarted.byCause(MAILS)).isEqualTo(Map.of("queue_full", 6L, "expired", 1L));
    assertThat(restarted.all()).extracting(Losses.Count::cause).contains(EXPIRED);
    assertThat(restarted.sinceStart().values()).containsExactly(1L);
  }

  @Test
  void aSkipIsSavedAndForgottenLikeALossButIsNotOne() {
    a.count(MAILS, LossCause.receiverLists("list it"), 2);
    save();

    assertThat(b.skipped(MAILS)).isEqualTo(2);
    assertThat(b.total(MAILS)).isZero();
    assertThat(b.all()).isEmpty();
    assertThat(a.sinceStart()).isEmpty();

    b.forget(MAILS);
    save();
    assertThat(start("a").skips()).isEmpty();
  }

  @Test
  void manyLossesAreSavedInOneChange() {
    for (int i = 0; i < 1000; i++) {
      a.count(MAILS, FULL, 1);
    }

    assertThat(saves).hasSize(1);
  }

  @Test
  void aLossDuringASaveIsKept() {
    a.count(MAILS, FULL, 1);
    store.beforeChange = () -> a.count(MAILS, FULL, 1);
    save();
    store.beforeChange = () -> {};
    save();

    assertThat(b.byCause(MAILS)).isEqualTo(Map.of("queue_full", 2L));
  }

  @Test
  void aFailedSaveIsRetried() {
    a.count(MAILS, FULL, 1);
    store.beforeChange =
        () -> {
          throw new IllegalStateException("the disk is full");
        };
    save();
    store.beforeChange = () -> {};
    save();

    assertThat(b.byCause(MAILS)).isEqualTo(Map.of("queue_full", 1L));
  }

  @Test
  void aRealmAtItsStoreLimitDoesNotBlockOthers() {
    a.count(new Subject(CROWDED, "connector", "big"), FULL, 1);
    a.count(MAILS, FULL, 1);
    save();

    assertThat(b.all()).extracting(Losses.Count::subject).containsExactly(MAILS);
  }

  @Test
  void aSubjectUnderAnOldNameInheritsNothing() {
    a.count(MAILS, FULL, 5);
    b.count(MAILS, FULL, 7);
    save();

    a.forget(MAILS);
    a.count(MAILS, FULL, 1);
    save();

    assertThat(a.byCause(MAILS)).isEqualTo(b.byCause(MAILS)).isEqualTo(Map.of("queue_full", 1L));
    assertThat(a.sinceStart().values()).as("a counter never falls").containsExactly(6L);
  }

  @Test
  void aSubjectThatIsForgottenDuringASaveStaysForgotten() {
    a.count(MAILS, FULL, 5);
    store.beforeChange = () -> a.forget(MAILS);
    save();
    store.beforeChange = () -> {};
    save();

    assertThat(a.all()).isEmpty();
    assertThat(store.entries).isEmpty();
  }

  @Test
  void aCountAtCommitIsSavedWithTheUnsavedOnesAndCountedOnce() {
    a.count(MAILS, EXPIRED, 2);

    a.countAtCommit(MAILS, EXPIRED, 3, null);

    assertThat(b.byCause(MAILS)).isEqualTo(a.byCause(MAILS)).isEqualTo(Map.of("expired", 5L));
    assertThat(a.sinceStart().values()).containsExactly(5L);
  }

  @Test
  void aCountAtCommitIsNotUndoneByASaveThatBeganEarlier() {
    a.count(MAILS, EXPIRED, 2);
    store.beforeChange =
        () -> {
          store.beforeChange = () -> {};
          a.countAtCommit(MAILS, EXPIRED, 3, null);
        };

    a.flush();

    assertThat(b.byCause(MAILS)).isEqualTo(Map.of("expired", 5L));
  }

  @Test
  void nothingIsSavedForADeletedRealm() {
    a.count(new Subject(Uri.of("com.gone"), "connector", "late"), FULL, 1);
    save();

    assertThat(a.all()).isEmpty();
    assertThat(store.entries).isEmpty();
  }

  @Test
  void closingSavesTheLatestCounts() {
    a.count(MAILS, EXPIRED, 1);
    a.close();

    assertThat(b.byCause(MAILS)).isEqualTo(Map.of("expired", 1L));
  }

  /** A store that replicates at once. */
  private static final class SharedStore implements SecretStore, SecretStore.Writing {
    private final Map<String, Entry> entries = new HashMap<>();
    private final List<Follower> followers = new ArrayList<>();
    private final List<Entry> staged = new ArrayList<>();
    private Runnable beforeChange = () -> {};

    @Override
    public Entry find(Uri realm, String kind, String id) {
      return entries.get(id);
    }

    @Override
    public void follow(String kind, Follower follower) {
      followers.add(follower);
      follower.changed(entries.values().stream().map(entry -> new Kept(null, entry)).toList());
    }

    @Override
    public void alongWith(BiConsumer<Change, Writing> consequence) {}

    @Override
    public <T> T change(Function<Writing, T> change) {
      beforeChange.run();
      staged.clear();
      T result = change.apply(this);
      List.copyOf(staged).forEach(this::commit);
      return result;
    }

    @Override
    public void put(Entry entry) {
      if (entry.realm().equals(CROWDED)) {
        throw new IllegalArgumentException("the realm is at its limit");
      }
      staged.add(entry);
    }

    private void commit(Entry entry) {
      Kept kept = new Kept(entries.put(entry.id(), entry), entry);
      followers.forEach(follower -> follower.changed(List.of(kept)));
    }

    @Override
    public void remove(Uri realm, String kind, String id) {
      Entry before = entries.remove(id);
      if (before != null) {
        followers.forEach(follower -> follower.changed(List.of(new Kept(before, null))));
      }
    }
  }
}
