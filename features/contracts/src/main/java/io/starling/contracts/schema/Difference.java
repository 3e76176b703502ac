package io.starling.contracts.schema;

/**
 * One change between two versions of a contract.
 *
 * @param uri the procedure or topic, as a contract writes it
 * @param text names the part and the field, and says what has changed
 */
public record Difference(Verdict verdict, boolean isTopic, String uri, String text) {

  /** Whether clients of the old version keep working. */
  public enum Verdict {
    BREAKING("breaking"),
    UNKNOWN("cannot tell"),
    SAFE("safe");

    private final String label;

    Verdict(String label) {
      this.label = label;
    }
  }

  /** Returns whether the change is known to be safe. */
  public boolean isSafe() {
    return verdict == Verdict.SAFE;
  }

  @Override
  public String toString() {
    return verdict.label + ": " + uri + " " + text;
  }
}
