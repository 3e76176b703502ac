package io.starling.kafka.rule;

import io.starling.documents.DocumentText;
import io.starling.documents.Findings;
import io.starling.documents.Packed;
import io.starling.kafka.feature.BrokerBridge.Loaded;
import io.starling.kafka.rule.RuleReader.Surroundings;
import io.starling.security.token.SecretStore;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The documents with rules that are in force. Each is an entry of the store, so all nodes of a
 * cluster follow the same.
 *
 * <p>Threads: safe for all.
 */
public final class Rules {

  private static final Logger LOG = LoggerFactory.getLogger(Rules.class);
  private static final String KIND = "kafka-rules";
  private static final String DOCUMENT = "document";
  private static final String PAUSED = "paused";

  /** A name that the configuration of a node has for a topic. */
  private static final Pattern TOPIC_NAME = Pattern.compile("\\bkafka\\.topics\\.([\\w-]+)");

  /**
   * A document that is in force.
   *
   * @param isPaused whether its consumers rest
   */
  public record Held(RuleDocument rules, boolean isPaused) {}

  private final SecretStore store;
  private final Uri masterRealm;
  private final Surroundings surroundings;
  private final Consumer<Map<String, Held>> follower;
  private volatile Map<String, Held> held = Map.of();

  /**
   * Follows what a store has.
   *
   * @param masterRealm the realm that the documents are kept with
   * @param follower is told all documents after each change; must not wait for anything
   */
  public Rules(
      SecretStore store,
      Uri masterRealm,
      Surroundings surroundings,
      Consumer<Map<String, Held>> follower) {
    this.store = store;
    this.masterRealm = masterRealm;
    this.surroundings = surroundings;
    this.follower = follower;
    store.follow(KIND, this::take);
  }

  private synchronized void take(List<SecretStore.Kept> together) {
    Map<String, Held> all = new TreeMap<>(held);
    for (SecretStore.Kept kept : together) {
      SecretStore.Entry after = kept.after();
      if (after != null) {
        Held read = read(after);
        if (read != null) {
          all.put(after.id(), read);
        }
      } else if (kept.before() != null) {
        all.remove(kept.before().id());
      }
    }
    held = Map.copyOf(all);
    follower.accept(all);
  }

  /**
   * Reads stored rules; null when they cannot be followed. They may come from another node, and
   * name realms that come later.
   */
  private @Nullable Held read(SecretStore.Entry entry) {
    Findings findings = Findings.ofStored();
    if (Packed.read(entry.value()) instanceof Map<?, ?> kept) {
      RuleDocument rules =
          new RuleReader(new Surroundings(realm -> true, Set.of(), surroundings.topics()), findings)
              .read(kept.get(DOCUMENT));
      if (rules != null) {
        return new Held(rules, Boolean.TRUE.equals(kept.get(PAUSED)));
      }
    }
    LOG.atWarn()
        .addKeyValue("document", entry.id())
        .addKeyValue("faults", String.join("; ", findings.faults("")))
        .log("stored rules cannot be applied");
    return null;
  }

  /** Returns the documents in force, by their ids. */
  public Map<String, Held> all() {
    return new TreeMap<>(held);
  }

  /**
   * Reads a document and keeps it, in the place of one with the same id.
   *
   * @param document as values or as text
   * @throws IllegalArgumentException with all faults
   */
  public Loaded load(@Nullable Object document, boolean isStrict) {
    Findings findings = new Findings();
    RuleDocument read = read(document, surroundings, findings);
    List<String> warnings = findings.warnings(document instanceof String text ? text : "");
    if (isStrict && !warnings.isEmpty()) {
      throw new IllegalArgumentException(String.join("\n", warnings));
    }
    return follow(read, warnings);
  }

  /**
   * Reads a file of the configuration and keeps it; an id that is missing is no fault, since
   * earlier versions took it.
   *
   * @throws IllegalArgumentException with all faults
   */
  public Loaded loadFile(String text) {
    Findings findings = Findings.ofFile();
    RuleDocument read = read(text, surroundings, findings);
    return follow(read, findings.warnings(text));
  }

  private Loaded follow(RuleDocument read, List<String> warnings) {
    keep(read, held.containsKey(read.id()) && held.get(read.id()).isPaused());
    return new Loaded(read.id(), warnings);
  }

  private static RuleDocument read(
      @Nullable Object document, Surroundings surroundings, Findings findings) {
    String text = document instanceof String written ? written : "";
    Object value = document instanceof String written ? DocumentText.read(written) : document;
    RuleDocument read = new RuleReader(surroundings, findings).read(value);
    if (read == null) {
      throw new IllegalArgumentException(String.join("\n", findings.faults(text)));
    }
    return read;
  }

  /**
   * Checks a document without a node, whose realms, connections and names of topics may be any.
   *
   * @return warnings about what has no effect
   * @throws IllegalArgumentException with all faults
   */
  public static List<String> check(String text) {
    Map<String, String> topics = new HashMap<>();
    TOPIC_NAME.matcher(text).results().forEach(name -> topics.put(name.group(1), name.group(1)));
    Findings findings = new Findings();
    read(text, new Surroundings(_ -> true, Set.of(), topics), findings);
    return findings.warnings(text);
  }

  private void keep(RuleDocument rules, boolean isPaused) {
    Map<String, Object> kept = new LinkedHashMap<>();
    kept.put(DOCUMENT, rules.document());
    kept.put(PAUSED, isPaused);
    SecretStore.Entry entry =
        new SecretStore.Entry(masterRealm, KIND, rules.id(), Packed.write(kept), null);
    store.change(
        writing -> {
          writing.put(entry);
          return true;
        });
  }

  /** Lets the consumers of a document rest, or work again; false when there is none. */
  public boolean setPaused(String id, boolean isPaused) {
    Held found = held.get(id);
    if (found != null && found.isPaused() != isPaused) {
      keep(found.rules(), isPaused);
    }
    return found != null;
  }

  /** Follows a document no longer; false when there is none. */
  public boolean delete(String id) {
    return store.change(
        writing -> {
          if (!held.containsKey(id)) {
            return false;
          }
          writing.remove(masterRealm, KIND, id);
          return true;
        });
  }

  /** Returns the documents as they were loaded. */
  public List<Map<String, @Nullable Object>> documents() {
    List<Map<String, @Nullable Object>> documents = new ArrayList<>();
    all().values().forEach(found -> documents.add(found.rules().document()));
    return documents;
  }
}
