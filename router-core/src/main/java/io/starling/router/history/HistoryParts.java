package io.starling.router.history;

import io.starling.router.meta.Argument;
import io.starling.router.meta.MetaCall;
import io.starling.router.meta.MetaProcedures;
import io.starling.router.meta.Signature;
import io.starling.router.protocol.NodeRequest.ReadAfter;

/**
 * Fetches durable events from the other nodes in their format on disk, for backups. No client can
 * call it.
 */
public final class HistoryParts {

  private static final String PARTS = "starling.nodes.history_parts";

  private HistoryParts() {}

  /**
   * Adds the procedure. Its arguments are a history's match policy and URI, a position and a size.
   * It returns each node's part, and whether all members of the cluster have answered.
   */
  public static void addTo(MetaProcedures procedures) {
    procedures.addInside(
        PARTS,
        Signature.of(Argument.TEXT, Argument.TEXT, Argument.TEXT, Argument.ID),
        call -> fetch(call, procedures));
  }

  private static void fetch(MetaCall call, MetaProcedures procedures) {
    procedures.askOthers(
        call,
        call.as(ReadAfter.class),
        replies -> {
          boolean isWhole =
              call.loop().nodes().isWhole() && replies.stream().allMatch(PageReads::hasToldAll);
          call.result(PageReads.runsOf(replies), isWhole);
        });
  }
}
