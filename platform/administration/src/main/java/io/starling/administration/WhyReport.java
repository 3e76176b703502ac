package io.starling.administration;

import io.starling.router.port.Fate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The checks of one {@code starling why} request. The first obstacle is the verdict. */
final class WhyReport {

  private final List<Check> checks = new ArrayList<>();
  private final List<String> silentNodes = new ArrayList<>();
  private @Nullable Check obstacle;

  /** Adds a check that stops the message if it fails. */
  void require(Check check) {
    checks.add(check);
    if (!check.holds()) {
      concludeWith(check);
    }
  }

  /** Adds a check of one session or callee, whose failure does not stop the message for others. */
  void note(Check check) {
    checks.add(check);
  }

  /** Makes a failed check the verdict, unless there is an earlier obstacle. */
  void concludeWith(Check failed) {
    if (obstacle == null) {
      obstacle = failed;
    }
  }

  void addSilentNode(String node) {
    silentNodes.add(node);
    note(
        Check.fails(
            "link",
            "node " + node + " does not answer, so its sessions are missing from this report",
            Fate.NETWORK_FAILURE));
  }

  /** Qualifies a statement that something does not exist, if some nodes did not answer. */
  String notFound(String text) {
    return silentNodes.isEmpty()
        ? text
        : text
            + ", unless on "
            + String.join(" or ", silentNodes)
            + (silentNodes.size() == 1 ? ", which does not answer" : ", which do not answer");
  }

  Map<String, @Nullable Object> view(String success, String failure) {
    Fate cause = obstacle == null ? null : obstacle.cause();
    Map<String, @Nullable Object> view = new LinkedHashMap<>();
    view.put("arrives", obstacle == null);
    view.put("verdict", obstacle == null ? success : failure + ": " + obstacle.text());
    view.put("cause", cause == null ? null : cause.label());
    view.put("rules", checks.stream().map(Check::view).toList());
    return view;
  }
}
