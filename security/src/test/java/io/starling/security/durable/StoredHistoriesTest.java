package io.starling.security.durable;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.router.port.HistorySettings;
import io.starling.router.port.HistorySettings.MissingCopies;
import io.starling.router.port.RealmSettings;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.document.RealmDocuments;
import io.starling.security.document.RoutingDocument;
import io.starling.security.model.Histories;
import io.starling.security.model.RealmContent;
import io.starling.security.model.RealmDefinition;
import io.starling.store.Cell;
import io.starling.store.Entry;
import io.starling.store.Key;
import io.starling.store.Store;
import io.starling.store.StoreSettings;
import io.starling.store.Transaction;
import io.starling.store.Write;
import io.starling.store.disk.SimulatedDisk;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Histories that are changed one by one, on two nodes, beside what configurations say of them. */
class StoredHistoriesTest {

  private static final Uri SHOP = Uri.of("com.shop");

  private final List<Node> nodes = new ArrayList<>();
  private Node here;
  private Node there;

  private final class Node {
    final SimulatedDisk disk = new SimulatedDisk(new Random(nodes.size()));
    final List<List<Write>> written = new CopyOnWriteArrayList<>();
    Store store;
    SecurityDirectory directory;
    DurableDirectory durable;

    Node() throws IOException {
      nodes.add(this);
      start();
    }

    void start() throws IOException {
      store =
          Store.open(
              disk,
              StoreSettings.defaults()
                  .withConflicts(new MergeRules())
                  .withShared(key -> !key.type().equals("declared")));
      store.listen(
          commit -> {
            List<Write> shared = commit.writes().stream().filter(store::isShared).toList();
            if (!shared.isEmpty() && shared.getFirst().dot().actor().equals(store.self())) {
              written.add(shared);
            }
          });
      directory = new SecurityDirectory();
      durable = DurableDirectory.open(store, directory, RealmSettings::lenient);
    }

    void restart() throws IOException {
      store.close();
      start();
    }

    /** Starts again with a configuration that has some histories. */
    void restartWith(HistorySettings... histories) throws IOException {
      restart();
      declare(histories);
      durable.heldEdits().all().forEach(durable.heldEdits()::release);
    }

    void declare(HistorySettings... histories) {
      RealmSettings routing = RealmSettings.lenient(SHOP).withHistories(List.of(histories));
      durable.declare(
          RealmDocuments.read(
                  List.of(new RealmDocuments.Document(Map.of("uri", SHOP.text()), routing)),
                  (text, methods) -> List.of())
              .realms());
    }

    void tell(Node other) {
      written.forEach(writes -> other.store.apply(writes).join());
      written.clear();
      other.store.commit(new Transaction()).join();
    }

    RealmDefinition shop() {
      return Objects.requireNonNull(directory.realm(SHOP)).definition();
    }

    Node set(HistorySettings history) {
      durable.run(
          draft -> {
            Map<String, HistorySettings> all = Histories.byName(shop().histories());
            all.put(Histories.name(history.match(), history.uri()), history);
            draft.define(shop().withHistories(List.copyOf(all.values())));
          });
      return this;
    }

    Node delete(String uri) {
      durable.run(
          draft ->
              draft.define(
                  shop()
                      .withHistories(
                          shop().histories().stream()
                              .filter(history -> !history.uri().text().equals(uri))
                              .toList())));
      return this;
    }
  }

  @BeforeEach
  void open() throws IOException {
    here = new Node();
    there = new Node();
  }

  @AfterEach
  void close() throws IOException {
    for (Node node : nodes) {
      node.store.close();
    }
  }

  private static HistorySettings history(String uri, int events) {
    return new HistorySettings(MatchPolicy.EXACT, Uri.of(uri), events, 1 << 20, Duration.ZERO);
  }

  private static HistorySettings durable(int events) {
    return new HistorySettings(
        MatchPolicy.EXACT, Uri.of("d"), events, 0, null, true, 2, MissingCopies.ACCEPT);
  }

  /** Makes a realm on both nodes. */
  private void makeShop(HistorySettings... histories) {
    here.durable.run(
        draft ->
            draft.merge(
                new RealmContent(
                    RealmDefinition.of(SHOP).withHistories(List.of(histories)),
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of())));
    here.tell(there);
  }

  private void assertBothHave(HistorySettings... histories) {
    here.tell(there);
    there.tell(here);
    for (Node node : nodes) {
      assertThat(node.shop().histories()).containsExactlyInAnyOrder(histories);
    }
  }

  @Test
  void differentHistoriesThatAreSetAtOnceAllHold() {
    makeShop(history("a", 1), history("b", 1), history("c", 1));

    here.set(history("a", 2)).delete("b").set(history("new.here", 1));
    there.set(history("c", 2)).set(history("new.there", 1));

    assertBothHave(
        history("a", 2), history("c", 2), history("new.here", 1), history("new.there", 1));
  }

  @Test
  void bothDeletionsHoldThatAreMadeAtOnce() {
    makeShop(history("a", 1), history("b", 1), history("c", 1));
    here.set(history("d", 1)).set(history("e", 1));
    here.tell(there);

    here.delete("a").delete("d");
    there.delete("b").delete("e");

    assertBothHave(history("c", 1));
  }

  @Test
  void whatWasDeletedCanBeSetAgain() {
    makeShop(history("a", 1));
    here.delete("a");
    assertBothHave();
    there.set(history("a", 3));
    assertBothHave(history("a", 3));
  }

  @Test
  void allIsThereAfterARestart() throws IOException {
    makeShop(history("a", 1), history("b", 1));
    here.set(history("a", 2)).delete("b").set(history("c", 1));

    here.restart();

    assertBothHave(history("a", 2), history("c", 1));
  }

  @Test
  void aRealmThatIsMadeAnewHasNothingOfTheOldOne() {
    makeShop(history("a", 1));
    here.set(history("b", 1)).delete("a");
    here.durable.run(draft -> draft.remove(SHOP));

    makeShop(history("c", 1));

    assertBothHave(history("c", 1));
  }

  @Test
  void anUnchangedConfigurationLeavesWhatWasSetAtRunTime() throws IOException {
    here.restartWith(history("a", 1), history("b", 1));
    here.set(history("a", 2)).delete("b").set(history("c", 1));

    here.restartWith(history("a", 1), history("b", 1));

    assertBothHave(history("a", 2), history("c", 1));
  }

  @Test
  void aTimeThatEqualsTheDefaultStaysExplicitAndUndoesNothingElse() throws IOException {
    here.restartWith(durable(1));
    assertBothHave(durable(1));
    here.set(durable(2));

    here.restartWith(durable(1).withExplicitTime());

    assertBothHave(durable(2).withExplicitTime());
    assertThat(RoutingDocument.history(durable(1))).containsEntry("time", 604_800_000L);
  }

  /** A node that does not know held edits leaves their notes when it reverts the file. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void aRevertedEditIsNeverAppliedAlthoughItsNoteRemains(boolean isRemoval) throws IOException {
    here.restartWith(durable(10));
    here.declare(isRemoval ? history("a", 1) : durable(5));
    Entry note = here.store.view().entries("", "held_history").findFirst().orElseThrow();
    here.declare(durable(10));
    here.store.commit(new Transaction().put(note.key(), Cell.WHOLE, note.value())).join();

    here.restartWith(durable(10));

    assertBothHave(durable(10));
  }

  @Test
  void anEditedConfigurationChangesOnlyWhatWasEdited() throws IOException {
    here.restartWith(history("a", 1), history("b", 1), history("c", 1), history("d", 1));
    here.set(history("a", 2)).delete("b").set(history("run.time", 1)).set(history("c", 2));

    here.restartWith(history("a", 1), history("b", 1), history("c", 3), history("new", 1));

    assertBothHave(history("a", 2), history("c", 3), history("new", 1), history("run.time", 1));
  }

  @Test
  void anEditComesFromOneNodeOnly() throws IOException {
    here.restartWith(history("a", 1));
    here.tell(there);
    there.restartWith(history("a", 1));
    here.restartWith(history("a", 5));
    here.tell(there);
    there.set(history("a", 6));

    there.restartWith(history("a", 5));

    assertBothHave(history("a", 6));
  }

  /** It knows the realm's entry only, and writes that as it has read it. */
  @Test
  void aWriteOfOnlyTheRealmsEntryLosesNoHistory() {
    makeShop(history("a", 1));
    here.set(history("a", 2)).set(history("b", 1));
    here.tell(there);
    Key realm = new Key(SHOP.text(), EntryForms.REALM, "");
    Entry entry = Objects.requireNonNull(there.store.get(realm));
    assertThat(entry.fields()).containsExactlyInAnyOrder(Cell.WHOLE, EntryForms.ROUTING);
    Map<String, Object> routing =
        EntryForms.read(Objects.requireNonNull(entry.value(EntryForms.ROUTING)));
    assertThat(RoutingDocument.read(routing).eventHistory()).containsExactly(history("a", 1));

    Map<String, Object> form = new LinkedHashMap<>(EntryForms.read(entry.value()));
    Long made = Objects.requireNonNull(Incarnation.of(form));
    form.put("description", "changed directly");
    there
        .store
        .commit(new Transaction().put(realm, Cell.WHOLE, Incarnation.write(form, made)))
        .join();

    assertBothHave(history("a", 2), history("b", 1));
    assertThat(here.shop().description()).isEqualTo("changed directly");
  }

  @Test
  void backupsHaveThem() {
    makeShop(history("a", 1), history("b", 1));
    here.set(history("a", 2)).delete("b").set(history("c", 1));
    Map<Key, Map<String, byte[]>> entries = new LinkedHashMap<>();
    here.store.view().entries().forEach(it -> entries.put(it.key(), EntryForms.fields(it)));

    List<RealmDocuments.Document> documents = StoredDocuments.of(entries, RealmSettings::lenient);

    assertThat(documents).hasSize(1);
    assertThat(documents.getFirst().routing().histories())
        .containsExactlyInAnyOrder(history("a", 2), history("c", 1));
    entries.forEach(StoredDocuments::check);
  }
}
