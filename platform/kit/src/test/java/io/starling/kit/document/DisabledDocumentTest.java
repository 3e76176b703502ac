package io.starling.kit.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.kit.document.DocumentEditor.Request;
import io.starling.kit.secret.NamedSecrets;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.BuiltMemory;
import io.starling.security.token.MemorySecrets;
import io.starling.security.token.SecretStore;
import io.starling.settings.Key;
import io.starling.wamp.uri.Uri;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node starts with whatever documents it has stored. */
class DisabledDocumentTest {

  private static final Uri SHOP = Uri.of("shop");
  private static final Request REQUEST = new Request(null, SHOP, false, false);
  private static final Map<String, Object> LARGE =
      Map.of("name", "large", "text", new Random(1).ints(2_000).boxed().toList().toString());

  private final class NoteKind implements DocumentKind<Map<String, Object>> {
    @Override
    public String name() {
      return "note";
    }

    @Override
    public Scope scope() {
      return Scope.REALM;
    }

    @Override
    public Class<Keys> declaration() {
      return Keys.class;
    }

    @Override
    public boolean canBeDisabled() {
      return canBeDisabled;
    }

    @Override
    public Map<String, Object> parse(Map<String, Object> document, Reading reading) {
      if (document.containsKey("text")) {
        loader.run();
      }
      return document;
    }

    @Override
    public String id(Map<String, Object> note) {
      return (String) note.get("name");
    }

    @Override
    public Map<String, Object> write(Map<String, Object> note) {
      return note;
    }

    @Override
    public List<String> examples() {
      return List.of("name: a");
    }
  }

  private record Room(LongSupplier bytes) implements BuiltMemory {
    @Override
    public void requireRoom(Uri realm, long more) {}

    @Override
    public long roomForStored(Uri realm) {
      return bytes.getAsLong();
    }

    @Override
    public void charge(Uri realm, long more) {}
  }

  @TempDir private Path data;
  private final MemorySecrets entries = new MemorySecrets(new SecurityDirectory());
  private Runnable loader = () -> {};
  private boolean canBeDisabled = true;

  @BeforeEach
  void store() {
    start(Long.MAX_VALUE).editor().load(List.of(LARGE, Map.of("name", "small")), REQUEST);
  }

  private DocumentStore<Map<String, Object>> start(long room) {
    return start(() -> room);
  }

  private DocumentStore<Map<String, Object>> start(LongSupplier room) {
    SecretStore limited =
        (SecretStore)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {SecretStore.class},
                (_, method, args) ->
                    method.getName().equals("builtMemory")
                        ? new Room(room)
                        : method.invoke(entries, args));
    var context =
        new DocumentContext(
            limited,
            SHOP,
            _ -> true,
            new SecurityDirectory(),
            NamedSecrets.NONE,
            data,
            Runnable::run);
    var store = new DocumentStore<>(new NoteKind(), context, _ -> {});
    store.open();
    return store;
  }

  private void assertDisabled(DocumentStore<?> store, String reason) {
    assertThat(store.all()).extracting(Document::id).containsExactly("small");
    assertThat(store.hasDisabled(SHOP)).isTrue();
    assertThat(store.problems().get(new DocumentId(SHOP, "large"))).contains(reason);
    assertThat(entries.all("note")).hasSize(2);
  }

  @Test
  void aDocumentThatDoesNotFitIsKeptAndCanBeDeleted() {
    var store = start(5_000);
    assertDisabled(store, "needs more than 5000 bytes");
    assertThatThrownBy(() -> store.section().export(SHOP, false))
        .hasMessageContaining("cannot be exported");
    assertThat(store.findDisabled(SHOP, "large")).isEqualTo(LARGE);
    assertThat(store.findDisabled(Uri.of("other"), "large")).isNull();

    store.editor().change(Edit.Action.DELETE, "large", REQUEST);

    assertThat(store.hasDisabled(SHOP)).isFalse();
    assertThat(entries.all("note")).hasSize(1);
  }

  @Test
  void aDisabledDocumentRunsOnceADeletionHasMadeRoom() {
    var store = start(() -> entries.find(SHOP, "note", "small") == null ? 500_000 : 5_000);
    assertDisabled(store, "needs more than 5000 bytes");

    store.editor().change(Edit.Action.DELETE, "small", REQUEST);

    assertThat(store.all()).extracting(Document::id).containsExactly("large");
    assertThat(store.hasDisabled(SHOP)).isFalse();
    assertThat(store.problems()).isEmpty();
  }

  @Test
  void aDocumentThatGuardsDataRunsEvenIfItDoesNotFit() {
    canBeDisabled = false;
    assertThat(start(5_000).all()).hasSize(2);
  }

  @Test
  void aDocumentWhoseLoaderFailedCanBeLoadedAgainUnchanged() {
    loader =
        () -> {
          throw new StackOverflowError();
        };
    var store = start(Long.MAX_VALUE);
    assertDisabled(store, "stack overflow");

    loader = () -> {};
    store.editor().load(LARGE, REQUEST);

    assertThat(store.all()).hasSize(2);
    assertThat(store.hasDisabled(SHOP)).isFalse();
  }

  @Test
  void twoExitsInARowDisableTheDocumentThatWasLoading() {
    Runnable exitWhileLoading = () -> LoadAttempt.begin(data, entries.find(SHOP, "note", "large"));
    exitWhileLoading.run();
    assertThat(start(Long.MAX_VALUE).all()).hasSize(2);
    assertThat(data).isEmptyDirectory();

    exitWhileLoading.run();
    exitWhileLoading.run();

    assertDisabled(start(Long.MAX_VALUE), "exited twice");
    assertDisabled(start(Long.MAX_VALUE), "exited twice");
  }

  private record Keys(@Key String name) {}
}
