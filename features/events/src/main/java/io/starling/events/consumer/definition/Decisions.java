package io.starling.events.consumer.definition;

import io.starling.documents.json.Json;
import io.starling.events.consumer.progress.Acknowledged;
import io.starling.events.consumer.progress.Blob;
import io.starling.events.consumer.progress.EventNumber;
import io.starling.events.consumer.progress.EventSet;
import io.starling.events.consumer.progress.Letters;
import io.starling.events.consumer.progress.Report;
import io.starling.security.token.SecretStore.Entry;
import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Operators' decisions on one node about single events of a consumer. Each node has its own store
 * entry, so commands on different nodes never overwrite each other.
 *
 * @param made the {@link Definition#made} that {@code skipped} belongs to
 * @param generation the generation of the position that {@code skipped} belongs to
 * @param skipped events that count as processed
 * @param letters the dead letters that were replayed or discarded; null if there are none
 * @param retryRequest the number of the latest request to retry all failed events now; 0 for none
 */
public record Decisions(
    String consumer,
    String node,
    long made,
    int generation,
    EventSet skipped,
    @Nullable Letters letters,
    long retryRequest) {

  public static final String KIND = "consumer-decisions";

  public static Decisions none(String consumer, String node) {
    return new Decisions(consumer, node, 0, 0, new EventSet(), null, 0);
  }

  /** Returns the skipped events that apply to a consumer's progress. */
  public EventSet skippedIn(long currentMade, Acknowledged done) {
    return made == currentMade && generation == done.read().generation() ? skipped : new EventSet();
  }

  /** Adds a skipped event, and drops those that the saved progress has closed. */
  public Decisions skipping(EventNumber event, Definition definition, Acknowledged saved) {
    EventSet events = skippedIn(definition.made(), saved).intersection(saved.open());
    events.add(event);
    return new Decisions(
        consumer,
        node,
        definition.made(),
        saved.read().generation(),
        events,
        letters,
        retryRequest);
  }

  public Decisions withLetters(Letters other) {
    return new Decisions(consumer, node, made, generation, skipped, other, retryRequest);
  }

  public Decisions withRetryRequest(long number) {
    return new Decisions(consumer, node, made, generation, skipped, letters, number);
  }

  public Entry entry(Uri realm) {
    Map<String, @Nullable Object> form = new LinkedHashMap<>();
    form.put("consumer", consumer);
    form.put("node", node);
    form.put("made", made);
    form.put("generation", generation);
    form.put("skipped", Blob.write(skipped::write));
    form.put("letters", letters == null ? null : letters.write());
    form.put("retry_request", retryRequest);
    return new Entry(realm, KIND, Report.id(consumer, node), Json.write(form), null);
  }

  public static Decisions of(Entry entry) {
    Map<?, ?> form = (Map<?, ?>) Objects.requireNonNull(Json.read(entry.value()));
    return new Decisions(
        String.valueOf(form.get("consumer")),
        String.valueOf(form.get("node")),
        (Long) Objects.requireNonNull(form.get("made")),
        ((Long) Objects.requireNonNull(form.get("generation"))).intValue(),
        Blob.read(String.valueOf(form.get("skipped")), EventSet::read),
        Letters.read(form.get("letters")),
        form.get("retry_request") instanceof Long number ? number : 0);
  }
}
