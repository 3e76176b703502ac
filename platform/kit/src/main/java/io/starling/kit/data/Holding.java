package io.starling.kit.data;

import io.starling.kit.report.Subject;
import io.starling.wamp.uri.Uri;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.UUID;

/**
 * What one node holds of one subject, such as a durable history.
 *
 * <p>A node also lists a subject of which it holds nothing, if other nodes can hold some. The
 * report then knows that the subject depends on missing members.
 *
 * @param copies the number of nodes that should store each item
 * @param isSpread whether any node can have items that the answering nodes have not heard of
 * @param hasRoom whether this node's disk can take more replicas of the subject
 */
public record Holding(
    Subject subject, int copies, boolean isSpread, List<Span> spans, boolean hasRoom) {

  /** Drops the empty spans. */
  public Holding {
    spans = spans.stream().filter(span -> span.first() <= span.last()).toList();
  }

  /** Returns items that are stored on some of the nodes. */
  public static Holding replicated(Subject subject, int copies, List<Span> spans) {
    return new Holding(subject, copies, true, spans, true);
  }

  /** Returns items that all nodes get. They are safe once two nodes have them. */
  public static Holding everywhere(Subject subject, List<Span> spans) {
    return new Holding(subject, 2, false, spans, true);
  }

  /**
   * Returns items that only one node stores, such as those in its spool. While that node is down,
   * the other nodes must list them as {@link Span.State#KNOWN}.
   */
  public static Holding local(Subject subject, String node, long items) {
    long sequence =
        UUID.nameUUIDFromBytes(node.getBytes(StandardCharsets.UTF_8)).getLeastSignificantBits();
    return new Holding(
        subject, 1, false, List.of(Span.of(Span.State.STORED, sequence, 1, items)), true);
  }

  /** Returns this holding, without room if a further check has found none. */
  public Holding withRoomOnlyIf(boolean isFree) {
    return new Holding(subject, copies, isSpread, spans, hasRoom && isFree);
  }

  /** Returns the form in which nodes exchange it. Later versions may append fields. */
  public List<Object> toJson() {
    return List.of(
        subject.realm().text(),
        subject.kind(),
        subject.name(),
        (long) copies,
        isSpread,
        spans.stream().map(Span::toJson).toList(),
        hasRoom);
  }

  /** Reads the result of {@link #toJson}. */
  public static Holding fromJson(Object json) {
    List<?> fields = (List<?>) json;
    return new Holding(
        new Subject(Uri.of((String) fields.get(0)), (String) fields.get(1), (String) fields.get(2)),
        ((Number) fields.get(3)).intValue(),
        (Boolean) fields.get(4),
        ((List<?>) fields.get(5)).stream().map(Span::fromJson).toList(),
        (Boolean) fields.get(6));
  }
}
