package io.starling.kit.rule;

import io.starling.kit.history.BacklogLosses;
import io.starling.kit.report.LossCause;
import java.util.List;
import java.util.stream.Stream;

/**
 * The causes with which a bridge counts the events that it does not send.
 *
 * @param undeliverable a live event has failed
 * @param dropped a durable event has failed, and its entry drops such events
 * @param ownSkips the other causes for which the bridge passes over messages on purpose
 */
public record RuleLosses(
    LossCause bufferFull,
    LossCause undeliverable,
    LossCause dropped,
    LossCause receiverLists,
    List<LossCause> ownSkips) {

  public static final LossCause STOPPED =
      LossCause.live(
          "stopped", "the rule was stopping, restarting or moving", BacklogLosses.USE_DURABLE);
  public static final LossCause ECHO =
      LossCause.skip(
          "echo",
          "skipped, because the messages would return to where they came from",
          "this prevents loops, and needs no action");
  static final LossCause PAUSED =
      LossCause.live("paused", "the rule was paused", BacklogLosses.USE_DURABLE);

  /**
   * Returns the causes of a bridge.
   *
   * @param section the bridge's section of the configuration, which also names its command
   * @param failure says when an event fails
   */
  public static RuleLosses of(
      String section, String failure, LossCause receiverLists, LossCause... ownSkips) {
    String seeStatus = "see last_error in starling " + section + " status";
    return new RuleLosses(
        LossCause.live(
            "buffer_full",
            "the waiting events exceeded " + section + ".buffer or the realm's memory budget",
            BacklogLosses.USE_DURABLE),
        LossCause.live("undeliverable", failure, seeStatus),
        LossCause.durable("dropped", failure, seeStatus + ", and set dead_letter"),
        receiverLists,
        List.of(ownSkips));
  }

  List<LossCause> skips() {
    return Stream.concat(Stream.of(ECHO, receiverLists), ownSkips.stream()).toList();
  }
}
