package io.starling.bridge.document;

import io.starling.kit.report.Subject;
import io.starling.wamp.uri.Uri;

/** Identifies one realm of a bridge. */
public record SpanId(String bridge, String realm) {

  public static SpanId of(Subject subject) {
    return new SpanId(subject.name(), subject.realm().text());
  }

  public Subject subject() {
    return new Subject(Uri.of(realm), "bridge", bridge);
  }

  /** Returns the id of its entries in the store, which is also the subject of its alarms. */
  @Override
  public String toString() {
    return bridge + " " + realm;
  }
}
