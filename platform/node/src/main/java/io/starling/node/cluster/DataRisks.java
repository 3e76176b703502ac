package io.starling.node.cluster;

import io.starling.kit.data.DataReport;
import io.starling.kit.data.DataReport.Risk;
import java.util.ArrayList;
import java.util.List;

/** Derives and describes the risks in a {@link DataReport}, for an operator's command. */
public final class DataRisks {

  private DataRisks() {}

  /** Returns what may be stored only on members that are down or silent. */
  public static List<Risk> unreachable(DataReport report) {
    return report.subjects().stream()
        .filter(DataReport.Row::isUncertain)
        .map(row -> new Risk(row.subject(), row.unreachable()))
        .toList();
  }

  /** Returns what may be stored only on a member whose replicas have been rebuilt. */
  public static List<Risk> unreplicated(DataReport report) {
    return report.subjects().stream()
        .filter(row -> row.isUncertain() && row.copies() == 1)
        .map(row -> new Risk(row.subject(), row.unreachable()))
        .toList();
  }

  public static String describeUnreachable(Risk risk) {
    return risk.subject()
        + (risk.items() == 0 ? " may have items" : " has at least " + items(risk))
        + " that no reachable node stores";
  }

  /** Returns why losing a node now would be unsafe; empty if it is known to be safe. */
  public static List<String> without(DataReport report, String node) {
    List<String> reasons = new ArrayList<>();
    if (!report.isSafeWithout(node)) {
      for (Risk risk : report.lostWithout(node)) {
        reasons.add(
            report.answered().contains(node)
                ? describeOnlyOn(risk, node)
                : describeUnreachable(risk));
      }
      report
          .unknown()
          .forEach((name, why) -> reasons.add("the data of " + name + " is unknown: " + why));
    }
    return reasons;
  }

  public static String describeOnlyOn(Risk risk, String node) {
    return risk.subject() + " has " + items(risk) + " that only " + node + " is known to store";
  }

  private static String items(Risk risk) {
    return risk.items() + " " + risk.subject().itemNoun(risk.items());
  }
}
