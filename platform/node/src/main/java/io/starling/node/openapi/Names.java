package io.starling.node.openapi;

import java.util.Locale;
import java.util.regex.Pattern;

/** Builds identifiers that are valid in the languages of generated clients. */
final class Names {

  private static final Pattern WORD_START = Pattern.compile("[\\W_]+(\\w?)");

  private Names() {}

  /** Returns {@code user.add_group} as {@code userAddGroup}. */
  static String camelCase(String words) {
    return WORD_START.matcher(words).replaceAll(it -> it.group(1).toUpperCase(Locale.ROOT));
  }
}
