package io.starling.policies;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.starling.kit.document.DocumentContext;
import io.starling.kit.document.DocumentEditor.Request;
import io.starling.kit.document.DocumentHandler;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.document.Edit;
import io.starling.kit.secret.NamedSecrets;
import io.starling.policies.PolicyKind.Stored;
import io.starling.router.policy.CallPolicy;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.MemorySecrets;
import io.starling.security.token.SecretStore;
import io.starling.security.token.SecretStore.Entry;
import io.starling.wamp.uri.Uri;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A node with tasks and an older one share a store. */
class TaskSectionsTest implements DocumentHandler<Stored> {

  private static final Uri SHOP = Uri.of("shop");
  private static final Request REQUEST = new Request(null, SHOP, false, false);
  private static final String PLAIN = "name: a\nuri: a.b\nwait: 1s\n";

  private final SecretStore store = new MemorySecrets(new SecurityDirectory());
  private final TaskSections sections = new TaskSections(store);
  private final DocumentContext context =
      new DocumentContext(store, Uri.of("master"), _ -> true, NamedSecrets.NONE);
  private final DocumentStore<Stored> current =
      new DocumentStore<>(new PolicyKind(sections), context, this);
  private final DocumentStore<Stored> older =
      new DocumentStore<>(new PolicyKind(), context, _ -> {});

  @BeforeEach
  void loadADurablePolicy() {
    older.open();
    current.open();
    sections.applyChangesTo(current);
    current.editor().load(PLAIN + "durable: true\ntasks: {attempts: 7}", REQUEST);
  }

  @Test
  void aPolicyStaysDurableWhenAnOlderNodeEditsIt() {
    Stored loaded = current.find(SHOP, "a").content();
    older.editor().change(Edit.Action.PAUSE, "a", REQUEST);
    assertThat(current.find(SHOP, "a").content()).isEqualTo(loaded);

    older.editor().load(PLAIN + "idempotent: true", REQUEST);
    assertThat(policy().idempotent()).isTrue();
    assertThat(policy().tasks().attempts()).isEqualTo(7);
  }

  @Test
  void anEditCanChangeOrRemoveOnlyTheSection() {
    current.editor().load(PLAIN + "durable: true\ntasks: {attempts: 8}", REQUEST);
    assertThat(policy().tasks().attempts()).isEqualTo(8);

    current.editor().load(PLAIN, REQUEST);
    assertThat(policy().tasks()).isNull();
  }

  @Test
  void theSectionIsDeletedWithItsPolicy() {
    current.editor().change(Edit.Action.DELETE, "a", REQUEST);
    older.editor().load(PLAIN, REQUEST);

    assertThat(policy().tasks()).isNull();
  }

  @Test
  void theKeysForRetriesAreHiddenFromNodesThatWouldRefuseThem() {
    String plain = store.find(SHOP, "policy_tasks", "a").value();

    current
        .editor()
        .load(
            PLAIN
                + "durable: true\ntasks: {attempts: 7, retry_errors: true, backoff: {initial: 5s}}",
            REQUEST);
    older.editor().change(Edit.Action.PAUSE, "a", REQUEST);

    assertThat(store.find(SHOP, "policy_tasks", "a").value())
        .isEqualTo(plain)
        .doesNotContain("retry_errors", "backoff");
    assertThat(policy().tasks().retriesErrors()).isTrue();
    assertThat(policy().tasks().backoff().nominal(2)).hasSeconds(10);

    current.editor().load(PLAIN + "durable: true\ntasks: {attempts: 7}", REQUEST);
    assertThat(policy().tasks().retriesErrors()).isFalse();
  }

  @Test
  void theEntriesHaveTheKeysOfTheReleasedVersions() {
    String section =
        "{attempts: 7, deadline: 1h, timeout: 1m, concurrency: 2, keep: 1h, details_arg: task,"
            + " retry_errors: true, backoff: [1s]}";
    current.editor().load(PLAIN + "durable: true\ntasks: " + section, REQUEST);

    assertThat(store.find(SHOP, "policy_tasks", "a").value())
        .contains("attempts", "deadline", "timeout", "concurrency", "keep", "details_arg");
    assertThat(store.find(SHOP, "policy_tasks_2", "a").value()).contains("retry_errors", "backoff");
    assertThat(policy().tasks().detailsArg()).isEqualTo("task");
  }

  @Test
  void aNewlyDeclaredKeyIsReadFromAnEntryThatOlderNodesIgnore() {
    store.change(
        writing -> {
          writing.put(new Entry(SHOP, "policy_tasks_priority", "a", "{\"priority\":1}", null));
          return null;
        });
    TaskSections later = new TaskSections(store, List.of("attempts", "priority"));

    assertThat(later.find(SHOP, "a")).asString().contains("attempts=7", "priority=1");
    assertThat(sections.find(SHOP, "a")).asString().doesNotContain("priority");
  }

  @Test
  void aWrongBackoffIsRefused() {
    assertThatThrownBy(
            () -> current.editor().load(PLAIN + "durable: true\ntasks: {backoff: [31d]}", REQUEST))
        .hasMessageContainingAll("/tasks/backoff (line 5)", "10ms to 30d");
  }

  private CallPolicy policy() {
    return current.find(SHOP, "a").content().policy();
  }

  @Override
  public void changed(List<Change<Stored>> changes) {}

  @Override
  public void commit(List<Edit<Stored>> edits, SecretStore.Writing writing) {
    edits.forEach(edit -> sections.write(edit, writing));
  }
}
