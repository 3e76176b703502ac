package io.starling.contracts;

import io.starling.administration.AdminException;
import io.starling.administration.Remedy;
import io.starling.contracts.model.Contract;
import io.starling.contracts.model.ContractSchemas;
import io.starling.contracts.model.Topic;
import io.starling.contracts.model.TopicTemplate;
import io.starling.contracts.schema.ContractDiff;
import io.starling.contracts.schema.Difference;
import io.starling.contracts.validation.ContractValidator;
import io.starling.contracts.validation.ValidationModes;
import io.starling.contracts.validation.ValidationRule;
import io.starling.contracts.validation.ValidationRule.Mode;
import io.starling.kit.document.Document;
import io.starling.kit.document.DocumentHandler;
import io.starling.kit.document.Edit;
import io.starling.kit.work.RealmWorkers;
import io.starling.kit.work.WorkRefusal;
import io.starling.router.heap.HeapSize;
import io.starling.router.port.MemoryBudget;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Refuses edits of contracts that break clients, or conflict with the realm's other contracts.
 *
 * @param rules returns a realm's validation rules
 * @param clients returns a realm's clients; null while the node starts
 */
record ContractEdits(
    Consumer<List<Change<Contract>>> onChange,
    Consumer<Uri> onDisabledChange,
    Function<Uri, List<ValidationRule>> rules,
    Function<Uri, @Nullable RealmClients> clients)
    implements DocumentHandler<Contract> {

  private static final int URIS_MAX = 10;
  private static final int CHANGES_MAX = 3;

  private record Entry(boolean isTopic, String uri) {}

  @Override
  public void changed(List<Change<Contract>> changes) {
    onChange.accept(changes);
  }

  @Override
  public void disabledChanged(Uri realm) {
    onDisabledChange.accept(realm);
  }

  /**
   * Builds the contract's indexes as if it were enforced, so that no later rule can add to them.
   */
  @Override
  public long memoryOf(Document<Contract> document, long limit) {
    List<Contract> alone = List.of(document.content());
    ContractValidator checks = new ContractValidator(new MemoryBudget(0, 0), 0);
    checks.index(document.realm(), alone, List.of(new ValidationRule("", true, Mode.ENFORCE)));
    WrittenDescriptions descriptions = new WrittenDescriptions(checks);
    descriptions.index(document.realm(), alone, List.of());
    return HeapSize.ofGraph(List.of(document, checks, descriptions), limit);
  }

  @Override
  public void prepare(Edit<Contract> edit) {
    if (edit.request().isForced()) {
      return;
    }
    Map<Entry, List<String>> broken = new LinkedHashMap<>();
    if (edit.action() == Edit.Action.DELETE) {
      entries(edit.document().content()).forEach(entry -> broken.put(entry, List.of()));
    } else {
      for (Difference change : unsafeChanges(edit)) {
        boolean isUnknown = change.verdict() == Difference.Verdict.UNKNOWN;
        broken
            .computeIfAbsent(new Entry(change.isTopic(), change.uri()), _ -> new ArrayList<>())
            .add((isUnknown ? "cannot tell: " : "") + change.text());
      }
    }
    RealmClients connected = clients.apply(edit.document().realm());
    broken.entrySet().stream()
        .limit(URIS_MAX)
        .forEach(it -> edit.breaks(describe(connected, it.getKey(), it.getValue())));
    if (broken.size() > URIS_MAX) {
      edit.breaks("and " + (broken.size() - URIS_MAX) + " more URIs");
    }
  }

  private List<Difference> unsafeChanges(Edit<Contract> edit) {
    try {
      return RealmWorkers.shared()
          .call(edit.document().realm(), "the comparison", () -> changes(edit))
          .stream()
          .filter(change -> !change.isSafe())
          .toList();
    } catch (WorkRefusal refused) {
      throw new AdminException(
          "limit_exceeded", refused.text() + ", or use --force", Remedy.force(refused.text()));
    }
  }

  /** A new topic can also hide a template of another contract. */
  private List<Difference> changes(Edit<Contract> edit) {
    Document<Contract> before = edit.before();
    Contract after = edit.document().content();
    List<Difference> changes = new ArrayList<>();
    Set<String> known = new HashSet<>();
    if (before != null) {
      changes.addAll(ContractDiff.of(before.content(), after));
      before.content().topics().forEach(topic -> known.add(topic.uri().wildcard()));
    }
    List<Topic> added =
        after.topics().stream().filter(topic -> !known.contains(topic.uri().wildcard())).toList();
    for (Document<Contract> other : Edit.resultIn(edit.document().realm(), List.of(edit))) {
      if (!other.id().equals(after.name())) {
        String start = "compared with the contract " + other.id() + ": ";
        for (Difference it : ContractDiff.ofTakeover(other.content(), after, added)) {
          changes.add(new Difference(it.verdict(), it.isTopic(), it.uri(), start + it.text()));
        }
      }
    }
    return changes;
  }

  private static String describe(
      @Nullable RealmClients connected, Entry entry, List<String> changes) {
    List<String> facts = new ArrayList<>(changes.subList(0, Math.min(CHANGES_MAX, changes.size())));
    if (changes.size() > CHANGES_MAX) {
      facts.add("and " + (changes.size() - CHANGES_MAX) + " more changes");
    }
    if (connected != null && entry.isTopic) {
      addNames(facts, "subscribers", connected.subscribers(TopicTemplate.of(entry.uri)));
    } else if (connected != null) {
      addNames(facts, "callees", connected.callees(entry.uri));
      addNames(facts, "recent callers", connected.recentCallers(entry.uri));
    }
    return entry.uri + (facts.isEmpty() ? "" : " [" + String.join("; ", facts) + "]");
  }

  private static void addNames(List<String> facts, String role, String names) {
    if (!names.isEmpty()) {
      facts.add(role + ": " + names);
    }
  }

  private static List<Entry> entries(Contract contract) {
    List<Entry> entries = new ArrayList<>();
    contract.procedures().forEach(procedure -> entries.add(new Entry(false, procedure.uri())));
    contract.topics().forEach(topic -> entries.add(new Entry(true, topic.uri().text())));
    return entries;
  }

  /** Returns how many of a contract's URIs have each validation mode. */
  @Override
  public Map<String, @Nullable Object> status(Document<Contract> document) {
    ValidationModes ofRealm = new ValidationModes(rules.apply(document.realm()));
    List<Mode> modes = document.content().uris().map(ofRealm::of).toList();
    Map<String, @Nullable Object> counts = new LinkedHashMap<>();
    for (Mode mode : Mode.values()) {
      counts.put(mode.label(), (long) Collections.frequency(modes, mode));
    }
    return counts;
  }

  @Override
  public String statusFields() {
    return "{off: integer, warn: integer, enforce: integer}";
  }

  /** Names what no other contract of the realm may describe. */
  static Stream<String> claims(Contract contract) {
    return entries(contract).stream()
        .map(
            it ->
                (it.isTopic ? "the topic " : "the procedure ")
                    + TopicTemplate.of(it.uri).wildcard());
  }

  @Override
  public void verify(List<Edit<Contract>> edits) {
    if (edits.stream().allMatch(edit -> edit.action() == Edit.Action.DELETE)) {
      return;
    }
    Map<Entry, String> owners = new HashMap<>();
    long size = 0;
    for (var document : Edit.resultIn(edits.getFirst().document().realm(), edits)) {
      size += ContractSchemas.size(document.content());
      if (size > ContractSchemas.SIZE_MAX) {
        throw new AdminException(
            "limit_exceeded",
            "the realm's contracts are too large: their schemas exceed "
                + ContractSchemas.SIZE_MAX
                + " values in total");
      }
      for (Entry entry : entries(document.content())) {
        Entry key = new Entry(entry.isTopic, TopicTemplate.of(entry.uri).wildcard());
        String other = owners.put(key, document.id());
        if (other != null) {
          throw AdminException.invalid(
              "the contracts " + other + " and " + document.id() + " both describe " + entry.uri);
        }
      }
    }
  }
}
