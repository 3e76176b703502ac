package io.starling.wamp.uri;

/**
 * Validates URIs in one scan. A regular expression would overflow the stack at a few thousand
 * components, and would accept a trailing line feed.
 */
final class UriRules {

  private UriRules() {}

  /** Returns the set of rules that the text satisfies, as {@link UriRule#mask() masks}. */
  static byte validity(String text) {
    byte plain = plainValidity(text);
    return text.indexOf('+') < 0 && !text.endsWith("#") ? plain : (byte) (plain | asFilter(text));
  }

  private static int asFilter(String text) {
    String[] components = text.split("\\.", -1);
    int wildcards = 0;
    int rules = UriRule.LOOSE.mask() | UriRule.STRICT.mask();
    for (int i = 0; i < components.length; i++) {
      String component = components[i];
      if (component.equals(TopicFilters.ONE)
          || (component.equals(TopicFilters.REST) && i == components.length - 1)) {
        wildcards++;
      } else {
        rules &= plainValidity(component);
      }
    }
    if (rules == 0 || wildcards == 0 || wildcards > TopicFilters.WILDCARDS_MAX) {
      return 0;
    }
    boolean strict = (rules & UriRule.STRICT.mask()) != 0;
    return UriRule.LOOSE_FILTER.mask() | (strict ? UriRule.STRICT_FILTER.mask() : 0);
  }

  private static byte plainValidity(String text) {
    boolean strict = true;
    boolean emptyInside = false;
    int componentLength = 0;
    for (int i = 0; i < text.length(); ) {
      int c = text.codePointAt(i);
      i += Character.charCount(c);
      if (c == '.') {
        emptyInside |= componentLength == 0;
        componentLength = 0;
        continue;
      }
      if (isForbidden(c)) {
        return 0;
      }
      strict &= isStrict(c);
      componentLength++;
    }
    boolean emptyLast = componentLength == 0;
    int rules = UriRule.LOOSE_WILDCARD.mask();
    if (!emptyInside) {
      rules |= UriRule.LOOSE_PREFIX.mask();
      if (!emptyLast) {
        rules |= UriRule.LOOSE.mask();
      }
    }
    // The strict rules are declared right after their loose ones.
    return (byte) (strict ? rules | rules << 1 : rules);
  }

  private static boolean isStrict(int c) {
    return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9') || c == '_';
  }

  static boolean isForbidden(int c) {
    return c == '#'
        || c < 0x20
        || c == 0x7F
        || Character.isWhitespace(c)
        || Character.isSpaceChar(c);
  }
}
