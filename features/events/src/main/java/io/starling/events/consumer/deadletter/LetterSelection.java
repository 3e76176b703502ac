package io.starling.events.consumer.deadletter;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.administration.TimeRange;

/**
 * The dead letters that a command is about.
 *
 * @param publication the id of the failed event or of its dead letter; 0 for any
 * @param period when the event became a dead letter
 */
public record LetterSelection(long publication, TimeRange period) {

  public static final LetterSelection ALL = new LetterSelection(0, TimeRange.ALL);

  /** Reads the keywords {@code publication}, {@code since} and {@code until}. */
  public static LetterSelection of(AdminCall call) {
    return new LetterSelection(call.numberKeyword("publication", 0), TimeRange.of(call));
  }

  /** Like {@link #of}, but selecting everything needs the keyword {@code all}. */
  public static LetterSelection explicit(AdminCall call) {
    LetterSelection selection = of(call);
    if (selection.equals(ALL) != call.flagKeyword("all")) {
      throw AdminException.invalid(
          "select the dead letters with 'publication', or with 'since' and 'until'; to select every"
              + " dead letter, use only 'all'");
    }
    return selection;
  }

  public boolean includes(DeadLetter letter) {
    return period.contains(letter.stored().unixMillis())
        && (publication == 0
            || publication == letter.publication()
            || publication == letter.stored().event().id());
  }
}
