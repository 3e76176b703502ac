package io.starling.events.consumer;

import io.starling.documents.json.Json;
import io.starling.security.token.SecretStore.Entry;
import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What operators have decided on one node about single events of a consumer. Each node has its own
 * store entry, so commands on different nodes never overwrite each other.
 *
 * @param made the {@link Definition#made} that {@code skipped} belongs to
 * @param generation the generation of the position that {@code skipped} belongs to
 * @param skipped events that count as processed
 * @param letters the dead letters that were replayed or discarded; null if there are none
 */
record Decisions(
    String consumer,
    String node,
    long made,
    int generation,
    EventSet skipped,
    @Nullable Letters letters) {

  static final String KIND = "consumer-decisions";

  static Decisions none(String consumer, String node) {
    return new Decisions(consumer, node, 0, 0, new EventSet(), null);
  }

  /** Returns the skipped events that apply to a consumer's progress. */
  EventSet skippedIn(long currentMade, Acknowledged done) {
    return made == currentMade && generation == done.read().generation() ? skipped : new EventSet();
  }

  /** Adds a skipped event, and drops those that the saved progress has closed. */
  Decisions skipping(EventNumber event, Definition definition, Acknowledged saved) {
    EventSet events = skippedIn(definition.made(), saved).intersection(saved.open());
    events.add(event);
    return new Decisions(
        consumer, node, definition.made(), saved.read().generation(), events, letters);
  }

  Decisions withLetters(Letters other) {
    return new Decisions(consumer, node, made, generation, skipped, other);
  }

  Entry entry(Uri realm) {
    Map<String, @Nullable Object> form = new LinkedHashMap<>();
    form.put("consumer", consumer);
    form.put("node", node);
    form.put("made", made);
    form.put("generation", generation);
    form.put("skipped", Blob.write(skipped::write));
    form.put("letters", letters == null ? null : letters.write());
    return new Entry(realm, KIND, Report.id(consumer, node), Json.write(form), null);
  }

  static Decisions of(Entry entry) {
    Map<?, ?> form = (Map<?, ?>) Objects.requireNonNull(Json.read(entry.value()));
    return new Decisions(
        String.valueOf(form.get("consumer")),
        String.valueOf(form.get("node")),
        (Long) Objects.requireNonNull(form.get("made")),
        ((Long) Objects.requireNonNull(form.get("generation"))).intValue(),
        Blob.read(String.valueOf(form.get("skipped")), EventSet::read),
        Letters.read(form.get("letters")));
  }
}
