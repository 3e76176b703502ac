package io.starling.contract;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.administration.HistoryReader;
import io.starling.client.WampClient;
import io.starling.contract.Member.Reply;
import io.starling.kit.document.DocumentKind.Scope;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The {@link DocumentRule}s for a realm's file that lists documents. */
final class ApplyRules {

  private static final Map<String, Boolean> PRUNE = Map.of("prune", true);

  private ApplyRules() {}

  /**
   * Applies the example without one of its keys, without the history that it may need, and with a
   * twin under another name, both in the file and in the store.
   */
  static void allOrNothing(Example example) {
    Map<Object, Object> twin = example.values();
    twin.computeIfPresent(example.kind().key(), (_, name) -> name + "2");
    for (Object key : example.values().keySet()) {
      Map<Object, Object> incomplete = example.values();
      incomplete.remove(key);
      apply(example, fileWith(example, incomplete), Map.of());
      example.close();
    }
    apply(example, fileWith(example, example.values(), twin), Map.of());
    example.close();

    String elsewhere = example.json().replace("com.", "org.");
    apply(example, fileWith(example, example.kind().read(elsewhere)), Map.of());
    example.close();

    assertThat(apply(example, fileWith(example, example.values()), Map.of()).error()).isNull();
    apply(example, fileWith(example, twin), Map.of());
    assertThat(apply(example, fileWith(example, twin), PRUNE).error())
        .as("replacing a document with its twin")
        .satisfiesAnyOf(it -> assertThat(it).isNull(), it -> assertThat(it).contains("--force"));
  }

  /** The document's readers of histories say which events can wait for it. */
  static void discardsOnlyByForce(Example example) {
    try (LargeHistory history = new LargeHistory(example)) {
      List<HistoryReader> readers = history.loadReaders();
      readers.forEach(reader -> history.publishFor(reader, 1));
      checkPruning(example, !readers.isEmpty());
    }
  }

  private static void checkPruning(Example example, boolean hasBacklog) {
    Reply pruned = apply(example, fileWith(example), PRUNE);

    if (hasBacklog) {
      assertThat(pruned.error()).as("pruning a backlog").containsPattern("discard 1 .*--force");
    }
    Reply forced = apply(example, fileWith(example), Map.of("prune", true, "force", true));
    assertThat(forced.error()).isNull();
    assertThat(example.stored(example.site().a)).as("after a forced removal").isEmpty();
    if (hasBacklog) {
      assertThat(String.valueOf(forced.warnings())).contains("discarded 1 ");
    }
  }

  private static Reply apply(Example example, Map<?, ?> file, Map<String, ?> keywords) {
    WampClient root = example.site().a.root();
    Map<?, ?> before = export(example);
    Reply compared = Member.call(root, "realm.diff", List.of(file), keywords);
    assertThat(export(example)).as("after a diff").isEqualTo(before);
    Reply applied = Member.call(root, "realm.apply", List.of(file), keywords);

    Object documents = file.get(example.kind().section());
    if (applied.isError()) {
      assertThat(export(example)).as("after the failed apply of %s", documents).isEqualTo(before);
    }
    assertThat(compared.error()).as("diff and apply of %s", documents).isEqualTo(applied.error());
    assertThat(String.valueOf(applied.error())).doesNotContain("internal_error");
    return applied;
  }

  /** Returns the realm with a list of documents, and with a change that is applied before them. */
  private static Map<?, ?> fileWith(Example example, Object... documents) {
    Map<Object, Object> file = new LinkedHashMap<>(export(example));
    file.put("description", UUID.randomUUID().toString());
    file.put(example.kind().section(), List.of(documents));
    return file;
  }

  private static Map<?, ?> export(Example example) {
    String realm = example.kind().scope() == Scope.CLUSTER ? "starling.master" : Site.REALM;
    return (Map<?, ?>) example.site().a.call("realm.export", realm).orFail();
  }
}
