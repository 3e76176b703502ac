package io.starling.events.consumer.deadletter;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import java.time.DateTimeException;
import java.time.OffsetDateTime;

/**
 * The dead letters that a command is about.
 *
 * @param publication the id of the failed event or of its dead letter; 0 for any
 * @param sinceMillis the earliest time at which the event became a dead letter
 * @param untilMillis the time before which the event became a dead letter
 */
public record LetterSelection(long publication, long sinceMillis, long untilMillis) {

  public static final LetterSelection ALL = new LetterSelection(0, Long.MIN_VALUE, Long.MAX_VALUE);

  /** Reads the keywords {@code publication}, {@code since} and {@code until}. */
  public static LetterSelection of(AdminCall call) {
    LetterSelection selection =
        new LetterSelection(
            call.numberKeyword("publication", 0),
            time(call, "since", Long.MIN_VALUE),
            time(call, "until", Long.MAX_VALUE));
    if (selection.sinceMillis >= selection.untilMillis) {
      throw AdminException.invalid("until: must be later than since");
    }
    return selection;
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

  private static long time(AdminCall call, String keyword, long otherwise) {
    String text = call.textKeyword(keyword);
    try {
      return text == null
          ? otherwise
          : OffsetDateTime.parse(text.strip().replace(' ', 'T')).toInstant().toEpochMilli();
    } catch (DateTimeException | ArithmeticException invalid) {
      throw AdminException.invalid(
          keyword + ": expected a time such as 2026-11-20T10:30:00Z, found " + text);
    }
  }

  public boolean includes(DeadLetter letter) {
    long failedAt = letter.stored().unixMillis();
    return failedAt >= sinceMillis
        && failedAt < untilMillis
        && (publication == 0
            || publication == letter.publication()
            || publication == letter.stored().event().id());
  }
}
