package io.starling.bridge.crossing;

import io.starling.kit.history.BacklogLosses;
import io.starling.kit.report.LossCause;

/** Why an event did not cross a bridge. */
public final class BridgeLosses {

  public static final LossCause DISCONNECTED =
      LossCause.live("disconnected", "the bridge was down", BacklogLosses.USE_DURABLE);
  static final LossCause BACKLOG_FULL =
      LossCause.live(
          "backlog_full", "the waiting events exceeded bridges.backlog", BacklogLosses.USE_DURABLE);
  static final LossCause REFUSED =
      LossCause.live(
          "refused",
          "the receiving side refused the event",
          "check the grants of the bridge's user");
  static final LossCause TOO_LARGE =
      LossCause.live(
          "too_large",
          "the event exceeded a size limit",
          "raise limits.message-size on the receiving side");
  static final LossCause UNREPRESENTABLE =
      LossCause.live(
          "unrepresentable",
          "the payload cannot be encoded as MessagePack",
          "publish only values that MessagePack can represent");
  static final LossCause HOP_LIMIT =
      LossCause.live(
          "hop_limit",
          "the event had already crossed eight bridges, which is the limit",
          "shorten the chain of bridges");
  static final LossCause UNDELIVERABLE =
      LossCause.durable(
          "undeliverable",
          "a durable event could not be encoded, or had already crossed the maximum of eight"
              + " bridges",
          "see last_loss in starling bridge status --json, and set dead_letter");
  static final LossCause SKIPPED =
      LossCause.durable(
          "skipped", "an operator ran bridge skip", "set dead_letter to keep refused events");
  public static final LossCause REALM_DELETED =
      LossCause.durable(
          "realm_deleted",
          "the realm was deleted before its events were forwarded",
          "wait until the bridge's backlog is empty before you delete a realm");

  public static final LossCause REMOTE_REALM_REPLACED =
      LossCause.durable(
          "remote_realm_replaced",
          "the remote realm was deleted or rebuilt, so any events that waited there are lost. Their"
              + " number is unknown, so this counts as one loss",
          "on the remote side, republish the events from the time of the outage");

  static final LossCause REMOTE_HISTORY_DELETED =
      LossCause.durable(
          "remote_history_deleted",
          "the remote history was deleted. Events that waited in it, or were published before it"
              + " was recreated, are lost. Each deletion counts as at least one loss",
          "on the remote side, republish any events from that time");

  static final LossCause NOT_LISTED =
      LossCause.receiverLists(
          "if the remote side may see these events, publish them with lists that admit the"
              + " bridge's run_as user, or else its authid bridge.NAME");

  private BridgeLosses() {}
}
