package io.starling.kit.report;

import io.starling.router.port.TopicPattern;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;

/**
 * One thing that a feature runs, such as a consumer or a bridge.
 *
 * @param realm the realm whose messages it handles, and whose administrators see its losses
 * @param kind a word such as {@code consumer}; it is also a metric label
 * @param name unique among the subjects of this kind in the realm
 */
public record Subject(Uri realm, String kind, String name) {

  /** The kind of one node's queue for another system. It has no replicas. */
  public static final String SPOOL = "spool";

  /** Returns a history's subject. Histories with the same URI can differ in their match policy. */
  public static Subject ofHistory(Uri realm, TopicPattern history) {
    String policy =
        history.match() == MatchPolicy.EXACT ? "" : " (" + history.match().wireName() + ")";
    return new Subject(realm, "history", history.uri().text() + policy);
  }

  /** Returns the subject for a deletion's losses, so that a reused name inherits none. */
  public Subject afterDeletion() {
    return new Subject(realm, kind, "(deleted)");
  }

  /** Formats it as {@code consumer billing}. A part of a webhook is named after the webhook. */
  public String label() {
    WebhookName webhook =
        kind.equals("consumer") || kind.equals("connector") ? WebhookName.ofDocument(name) : null;
    return webhook == null ? kind + " " + name : webhook.toString();
  }

  /** Returns the noun for a number of its stored items. One task has many log entries. */
  public String itemNoun(long items) {
    if (kind.equals("task")) {
      return items == 1 ? "log entry" : "log entries";
    }
    return items == 1 ? "item" : "items";
  }

  /** Formats it as {@code consumer billing in com.shop}. */
  @Override
  public String toString() {
    return label() + " in " + realm;
  }
}
