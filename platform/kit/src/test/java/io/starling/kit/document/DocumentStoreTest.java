package io.starling.kit.document;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.kit.document.DocumentEditor.Request;
import io.starling.kit.document.Edit.Action;
import io.starling.kit.secret.NamedSecrets;
import io.starling.kit.secret.SecretSettings;
import io.starling.security.directory.Change;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.MemorySecrets;
import io.starling.settings.Key;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DocumentStoreTest {

  private static final Uri SHOP = Uri.of("shop");
  private static final Request ASKED = new Request(null, SHOP, false, false);
  private static final Request FORCED = new Request(null, SHOP, false, true);

  private record Hook(Map<String, @Nullable Object> document, String token) {}

  private static final class HookKind implements DocumentKind<Hook> {
    @Override
    public String name() {
      return "hook";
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
    public Hook parse(Map<String, @Nullable Object> document, Reading reading) {
      Object token = document.get("token");
      String value = token == null ? "" : reading.secret(token, "/token").reveal();
      if (document.containsKey("echo")) {
        throw new IllegalArgumentException("echo: cannot send " + value);
      }
      if (document.containsKey("decoration") && reading.source() == Reading.Source.STORE) {
        reading.findings().ineffective("/decoration", "has no effect");
      }
      return new Hook(document, value);
    }

    @Override
    public String id(Hook hook) {
      return String.valueOf(hook.document().get("name"));
    }

    @Override
    public Map<String, @Nullable Object> write(Hook hook) {
      return hook.document();
    }

    @Override
    public List<String> examples() {
      return List.of("name: a");
    }
  }

  private final MemorySecrets entries = new MemorySecrets(new SecurityDirectory());
  private final List<DocumentHandler.Change<Hook>> changes = new ArrayList<>();
  private Consumer<Edit<Hook>> prepare = _ -> {};
  private final DocumentStore<Hook> hooks =
      node(
          NamedSecrets.read(
              Map.of(
                  "ours", new SecretSettings(null, "OURS", List.of(SHOP)),
                  "theirs", new SecretSettings(null, "THEIRS", List.of(Uri.of("other")))),
              Map.of("OURS", "s3cret", "THEIRS", "private")));

  private DocumentStore<Hook> node(NamedSecrets secrets) {
    DocumentStore<Hook> store =
        new DocumentStore<>(
            new HookKind(),
            new DocumentContext(entries, Uri.of("master"), _ -> true, secrets),
            new DocumentHandler<>() {
              @Override
              public void changed(List<Change<Hook>> some) {
                changes.addAll(some);
              }

              @Override
              public void prepare(Edit<Hook> edit) {
                prepare.accept(edit);
              }
            });
    store.open();
    return store;
  }

  private void load(Object input) {
    hooks.editor().load(input, ASKED);
  }

  private Document<Hook> stored() {
    return hooks.editor().get("a", ASKED);
  }

  @Test
  void aListIsLoadedWholeOrNotAtAll() {
    assertThatThrownBy(() -> load("- name: a\n- name: b\n  echo: 1\n"))
        .hasMessageStartingWith("/1/echo (line 3): ");
    assertThat(hooks.all()).isEmpty();
  }

  @Test
  void anUnchangedDocumentIsNotRestartedAndAnEditKeepsThePause() {
    load("name: a");
    load("{\"name\": \"a\"}");
    assertThat(changes).hasSize(1);

    hooks.editor().change(Action.PAUSE, "a", ASKED);
    load("{name: a, url: x}");
    assertThat(stored().isPaused()).isTrue();
    load("{name: a, paused: false}");
    assertThat(stored().isPaused()).isFalse();
  }

  @Test
  void discardingABacklogNeedsForceAndIsCountedOnlyWhenItHappens() {
    load("name: a");
    List<Action> counted = new ArrayList<>();
    prepare = edit -> edit.discards("3 events", () -> counted.add(edit.action()));

    assertThatThrownBy(() -> load("{name: a, url: x}")).hasMessageContaining("discard 3 events");
    assertThatThrownBy(() -> hooks.editor().change(Action.DELETE, "a", ASKED))
        .hasMessageContaining("--force");
    hooks.editor().check("{name: a, url: x}", FORCED);
    hooks.editor().loadDeclared("{name: a, url: x}", SHOP, "hooks.yaml");
    assertThat(hooks.status(ASKED).toString()).contains("hooks.yaml is ignored");
    assertThat(changes).hasSize(1);

    hooks.editor().change(Action.DELETE, "a", FORCED);
    assertThat(counted).containsExactly(Action.DELETE);
    assertThat(hooks.status(ASKED)).isEmpty();
  }

  @Test
  void eachDocumentOfAListGetsOnlyItsOwnWarnings() {
    prepare = edit -> edit.warn("about " + edit.document().id());

    Object answer = hooks.editor().load("[{name: a}, {name: b}]", ASKED).answer(hooks.kind());

    assertThat(answer)
        .isEqualTo(
            List.of(
                Map.of("name", "a", "warnings", List.of("about a")),
                Map.of("name", "b", "warnings", List.of("about b"))));
  }

  @Test
  void aPauseDoesNotUndoAConcurrentEdit() {
    load("name: a");
    prepare =
        _ -> {
          prepare = _ -> {};
          load("{name: a, url: new}");
        };

    hooks.editor().change(Action.PAUSE, "a", ASKED);

    assertThat(stored().isPaused()).isTrue();
    assertThat(stored().content().document()).containsEntry("url", "new");
  }

  @Test
  void hiddenValuesReturnToTheirOwnItems() {
    load("{name: a, url: 'ws://u:p@h/', to: [{uri: x, password: 1}, {uri: y, password: two}]}");
    assertThat(hooks.redacted(stored()).toString())
        .isEqualTo(
            "{name=a, url=ws://u:(hidden)@h/,"
                + " to=[{uri=x, password=(hidden)}, {uri=y, password=(hidden)}]}");

    load("{name: a, url: 'ws://u:(hidden)@h/', to: [{uri: y, password: (hidden)}]}");

    assertThat(stored().content().document().toString())
        .isEqualTo("{name=a, url=ws://u:p@h/, to=[{uri=y, password=two}]}");
    assertThatThrownBy(() -> load("{name: a, to: [{uri: z, password: (hidden)}]}"))
        .hasMessageContaining("/to/0/password (line 1): is redacted");
    assertThatThrownBy(() -> load("{name: a, url: 'ws://u:(hidden)@elsewhere/'}"))
        .hasMessageContaining("was changed, but still has a hidden part")
        .hasMessageNotContaining("--secrets");
  }

  @Test
  void aRealmUsesOnlyItsOwnSecretsAndErrorsDoNotQuoteThem() {
    load("{name: a, token: {secret: ours}}");

    assertThat(stored().content().token()).isEqualTo("s3cret");
    assertThat(hooks.redacted(stored()).toString()).isEqualTo("{name=a, token={secret=ours}}");
    assertThatThrownBy(() -> load("{name: a, token: {secret: theirs}}"))
        .hasMessageContaining("no secret 'theirs' for this realm; define");
    assertThatThrownBy(() -> load("{name: a, token: {secret: their}}"))
        .hasMessageNotContaining("theirs");
    assertThatThrownBy(() -> load("{name: a, token: {secret: ours}, echo: 1}"))
        .hasMessageEndingWith("cannot send (hidden)");
  }

  @Test
  void aNodeWithoutTheSecretReportsTheDocumentAndCanDeleteIt() {
    load("{name: a, token: {secret: ours}}");
    DocumentStore<Hook> other = node(NamedSecrets.NONE);

    assertThat(other.status(ASKED).toString()).contains("cannot run", "no secret 'ours'");
    other.editor().change(Action.DELETE, "a", ASKED);

    assertThat(hooks.all()).isEmpty();
  }

  @Test
  void aStoredDocumentWithAnIneffectivePartRunsAndIsReportedUntilItIsCorrected() {
    load("{name: a, decoration: 1}");
    DocumentStore<Hook> upgraded = node(NamedSecrets.NONE);

    upgraded.editor().change(Action.PAUSE, "a", ASKED);
    assertThat(upgraded.all()).hasSize(1);
    assertThat(upgraded.problems().toString()).contains("/decoration: has no effect");

    upgraded.editor().load("name: a", ASKED);
    assertThat(upgraded.problems()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          headers: {X-Any: planted, Accept: text/csv}     | {X-Any=(hidden), Accept=text/csv}
          headers: {A: '{{event.id}}', B: {secret: ours}} | {A={{event.id}}, B={secret=ours}}
          headers: {A: '"planted {{event.id}}"'}          | {A=(hidden)}
          query: {a: [planted, 1234], b: true}            | {a=[(hidden), (hidden)], b=true}
          query: {a: {value: planted, style: form}}       | {value=(hidden), style=form}
          cookies: drop, credentials: pass                | cookies=drop, credentials=pass
          kwargs: {Api-Key: planted, page: 2}             | {Api-Key=(hidden), page=2}
          url: 'https://h/api/v1/planted?a=planted&planted' | https://h/api/v1/(hidden)?a=(hidden)&(hidden)
          url: 'https://h#planted'                        | https://h#(hidden)
          path: '/2024-01/users/{id}/x7planted/sendMail'  | /2024-01/users/{id}/(hidden)/sendMail
          path: '"/users/{{request.id}}?k=planted"'       | "/users/{{request.id}}?k=(hidden)"
          description: See https://h/docs/users.          | https://h/docs/users.
          variables: {a: planted, b: 1}, headers: {A: '{{variables.a}}'} | {a=(hidden), b=1}
          variables: {a: '{{variables.b}}', b: planted}, headers: {A: '{{variables.a}}'} | b=(hidden)
          """)
  void onlyHarmlessValuesAreShownAndTheOthersSurviveAnEdit(String keys, String shown) {
    load("{name: a, " + keys + "}");
    Map<String, @Nullable Object> before = stored().content().document();
    Map<String, @Nullable Object> redacted = hooks.redacted(stored());

    assertThat(redacted.toString()).contains(shown).doesNotContain("planted");

    redacted.put("edited", true);
    load(redacted);
    assertThat(stored().content().document()).containsAllEntriesOf(before);
  }

  @Test
  void anExportOfAnEarlierReleaseCanStillBeLoaded() {
    load("{name: a, urls: ['ws://u:p@h/plant']}");

    load("{name: a, urls: ['ws://u:(hidden)@h/plant'], edited: true}");

    assertThat(stored().content().document()).containsEntry("urls", List.of("ws://u:p@h/plant"));
  }

  private record Keys(@Key String name) {}
}
