package io.starling.kit.history;

import io.starling.kit.report.LossCause;
import io.starling.kit.report.Subject;
import io.starling.wamp.uri.Uri;

/** How a feature counts the events of a {@link Backlog} that it will never send. */
public final class BacklogLosses {

  public static final LossCause EXPIRED =
      LossCause.durable(
          "expired",
          "the history deleted events before they were sent",
          "make the history large enough for the longest outage");

  public static final LossCause DISCARDED =
      LossCause.durable(
          "discarded",
          "an operator forced a change that discarded the backlog",
          "wait until the backlog is sent before you force a change");

  /** The remedy for the live events that an entry loses. */
  public static final String USE_DURABLE =
      "make the entry durable, with one durable history that covers all its topics";

  private BacklogLosses() {}

  /** Returns the subject that keeps the loss when a realm is deleted together with its counts. */
  public static Subject afterRealmDeletion(Subject subject, Uri masterRealm) {
    return new Subject(masterRealm, subject.kind(), subject.name() + " of " + subject.realm());
  }
}
