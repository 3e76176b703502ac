package io.starling.administration;

import io.starling.router.port.Fate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The checks of one {@code starling why} request. The first obstacle is the verdict. */
final class WhyReport {

  static final String SHAPE =
      """
      Verdict {
        arrives: boolean | null, verdict: string, cause: string | null,
        rules: {rule: string, holds: boolean | null, text: string, remedy: string}[]
      }
      """;

  private final List<Check> checks = new ArrayList<>();
  private final List<String> silentNodes = new ArrayList<>();
  private @Nullable Check obstacle;
  private @Nullable Check undecided;
  private String qualification = "";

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

  /** Adds a check that cannot be decided. The verdict is unknown, unless another check fails. */
  void leaveOpen(Check check) {
    checks.add(check);
    undecided = check;
  }

  /** Makes a failed check the verdict, unless there is an earlier obstacle. */
  void concludeWith(Check failed) {
    if (obstacle == null) {
      obstacle = failed;
    }
  }

  /** Adds words to the verdict if an obstacle is found from now on. */
  void qualifyFailure(String words) {
    if (obstacle == null) {
      qualification = " " + words;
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
            + " ("
            + (silentNodes.size() == 1 ? "node " : "nodes ")
            + String.join(", ", silentNodes)
            + " did not respond, and could not be checked)";
  }

  /** The verdict is the subject followed by one of the two predicates, or says what is unknown. */
  Map<String, @Nullable Object> view(String subject, String success, String failure) {
    Fate cause = obstacle == null ? null : obstacle.cause();
    Map<String, @Nullable Object> view = new LinkedHashMap<>();
    if (obstacle != null) {
      view.put("arrives", false);
      view.put("verdict", subject + " " + failure + qualification + ": " + obstacle.text());
    } else if (undecided != null) {
      view.put("arrives", null);
      view.put("verdict", subject + " may be refused: " + undecided.text());
    } else {
      view.put("arrives", true);
      view.put("verdict", subject + " " + success);
    }
    view.put("cause", cause == null ? null : cause.label());
    view.put("rules", checks.stream().map(this::view).toList());
    return view;
  }

  private Map<String, @Nullable Object> view(Check check) {
    Map<String, @Nullable Object> view = check.view();
    if (check.equals(undecided)) {
      view.put("holds", null);
    }
    return view;
  }
}
