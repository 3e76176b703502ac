package io.starling.gateway.endpoint;

import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Chooses among the languages of an API (RFC 9110, section 12.5.4). */
final class Language {

  private Language() {}

  /** Returns the client's preferred language, or the first one if none matches. */
  static String best(@Nullable String accepted, List<String> languages) {
    String first = languages.isEmpty() ? "en" : languages.getFirst();
    if (accepted == null) {
      return first;
    }
    try {
      String found = Locale.lookupTag(Locale.LanguageRange.parse(accepted), languages);
      return found == null ? first : found;
    } catch (IllegalArgumentException malformed) {
      return first;
    }
  }
}
