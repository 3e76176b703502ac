package io.starling.kit.rule;

import io.starling.kit.history.Durability;
import io.starling.router.history.api.Place;
import io.starling.wamp.uri.Uri;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A document that connects one realm with one of the configuration's brokers. Immutable. */
public interface BrokerRule {

  /** Returns the name, which is unique in the cluster. */
  String name();

  Uri realm();

  /** Returns the name of the connection in the node's configuration. */
  String connection();

  List<? extends OutgoingEntry> out();

  /** Returns the document as it was loaded. */
  Map<String, @Nullable Object> document();

  /** Returns where each durable entry has started, by {@link #key}. */
  Map<String, String> starts();

  /** Returns the topics to which the rule can publish dead letters. */
  default List<Uri> deadLetterTopics() {
    return out().stream().flatMap(it -> Stream.ofNullable(it.deadLetter())).toList();
  }

  /** Returns the scope of the {@link RealmMark}: incoming events are not sent back there. */
  RealmMark.Scope echoScope();

  default List<? extends OutgoingEntry> durableEntries() {
    return out().stream().filter(OutgoingEntry::isDurable).toList();
  }

  /** Identifies one of the rule's entries across edits. */
  default String key(OutgoingEntry entry) {
    List<OutgoingEntry> ofTopic =
        List.<OutgoingEntry>copyOf(out()).stream()
            .filter(it -> it.key().equals(entry.key()))
            .toList();
    return entry.key() + Durability.keySuffix(entry, ofTopic, OutgoingEntry::durability);
  }

  /** Returns the durability that an entry has together with some {@link #starts}. */
  default Durability durability(OutgoingEntry entry, Map<String, String> starts) {
    return entry.durability().withDefault(starts.containsKey(key(entry)));
  }

  /** Returns where a durable entry continues. */
  default String position(OutgoingEntry entry, Map<String, String> checkpoint) {
    return checkpoint.getOrDefault(checkpointKey(entry), starts().getOrDefault(key(entry), "now"));
  }

  /** Returns the positions of the durable entries, as a checkpoint that the caller can add to. */
  default Map<String, String> positions(
      Map<String, String> initial, Collection<OutgoingEvents> running) {
    Map<String, String> positions = new TreeMap<>();
    durableEntries().forEach(it -> positions.put(checkpointKey(it), position(it, initial)));
    for (OutgoingEvents events : running) {
      Place position = events.position();
      if (position != null) {
        positions.put(checkpointKey(events.entry()), position.text());
      }
    }
    return positions;
  }

  /** Includes the start, so that an entry which is removed and added again starts afresh. */
  private String checkpointKey(OutgoingEntry entry) {
    return key(entry) + " " + starts().get(key(entry));
  }
}
