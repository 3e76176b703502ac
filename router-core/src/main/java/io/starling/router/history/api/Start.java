package io.starling.router.history.api;

import io.starling.settings.Instants;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Where a reader starts in a durable history. */
public sealed interface Start {

  /** At the next event that is published. */
  record Now() implements Start {}

  /** At the oldest stored event. */
  record Earliest() implements Start {}

  /** After an event. Events that the reader may have missed are delivered again. */
  record AfterPublication(long publication) implements Start {}

  /** At the first event published at or after a time. */
  record Since(Instant time) implements Start {}

  /** After a position, without gaps or duplicates. */
  record After(Place place) implements Start {}

  /** Lists the forms that {@link #of} accepts, for error messages. */
  String FORMS =
      "expected now, earliest, a publication id, a time like 2026-11-20T10:30:00Z, or"
          + " an event position";

  /** Parses a value from a client or a document. Returns null if it is invalid. */
  static @Nullable Start of(@Nullable Object value) {
    return switch (value) {
      case Long publication when publication > 0 -> new AfterPublication(publication);
      case Integer publication when publication > 0 -> new AfterPublication(publication);
      case String text -> ofText(text.strip());
      case null, default -> null;
    };
  }

  private static @Nullable Start ofText(String text) {
    if (text.equalsIgnoreCase("now")) {
      return new Now();
    }
    if (text.equalsIgnoreCase("earliest")) {
      return new Earliest();
    }
    if (text.matches("[1-9][0-9]{0,17}")) {
      return new AfterPublication(Long.parseLong(text));
    }
    Place place = Place.of(text);
    if (place != null) {
      return new After(place);
    }
    return Instants.parse(text).filter(Instants::fitsMillis).map(Since::new).orElse(null);
  }
}
