package io.starling.router.history.api;

import io.starling.settings.Instants;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** With which event of a durable history somebody begins to read. */
public sealed interface Start {

  /** With the next event that is published. */
  record Now() implements Start {}

  /** With the oldest event that is left. */
  record Earliest() implements Start {}

  /** Behind an event. What could have been missed then comes again. */
  record AfterPublication(long publication) implements Start {}

  /** With the first event published at or after a time. */
  record Since(Instant time) implements Start {}

  /** Behind a place. Nothing is missed, and nothing comes twice. */
  record After(Place place) implements Start {}

  /** The forms that {@link #of} takes, for errors. */
  String FORMS =
      "expected now, earliest, a publication id, a time like 2026-11-20T10:30:00Z, or"
          + " an event position";

  /** Returns what a client or a document says, or null when it says nothing of this kind. */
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
