package io.starling.wamp.message;

import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The {@code authrole} of a session, which lists its roles with commas between them.
 *
 * <p>A comma within a role is written as {@code %2C}. A percent sign is written as {@code %25} only
 * where it would otherwise start one of these two escapes, so nearly all names stay as they are.
 */
public final class Authrole {

  /** Up to this many names, comparing each in place is cheaper than splitting an authrole. */
  private static final int COMPARED_MAX = 8;

  private Authrole() {}

  /** Returns the authrole that lists some roles, in alphabetical order. */
  public static String of(Collection<String> roles) {
    return roles.stream().sorted().map(Authrole::of).collect(Collectors.joining(","));
  }

  /** Returns the authrole that lists one role. */
  public static String of(String role) {
    return role.replace("%25", "%2525").replace("%2C", "%252C").replace(",", "%2C");
  }

  /** Returns the roles that an authrole lists. */
  public static List<String> split(String authrole) {
    return Arrays.stream(authrole.split(",", -1)).map(Authrole::unescaped).toList();
  }

  /** Returns an authrole with the names of its roles as their users write them. */
  public static String unescaped(String authrole) {
    return authrole.replace("%2C", ",").replace("%25", "%");
  }

  /** Returns whether one of some names is the whole authrole, with or without its escapes. */
  public static boolean isOneOf(String authrole, Set<String> names) {
    return names.contains(authrole)
        || (hasEscapes(authrole) && names.contains(unescaped(authrole)));
  }

  /** Returns whether one of some names is the whole authrole, or a role that it lists. */
  public static boolean matches(String authrole, Set<String> names) {
    return isOneOf(authrole, names) || listsAny(authrole, names);
  }

  /** Returns whether an authrole lists one of some roles. */
  static boolean listsAny(String authrole, Set<String> roles) {
    if (roles.size() > COMPARED_MAX || hasEscapes(authrole)) {
      return split(authrole).stream().anyMatch(roles::contains);
    }
    for (String role : roles) {
      if (lists(authrole, role)) {
        return true;
      }
    }
    return false;
  }

  private static boolean lists(String authrole, String role) {
    int start = 0;
    while (start <= authrole.length()) {
      int comma = authrole.indexOf(',', start);
      int end = comma < 0 ? authrole.length() : comma;
      if (end - start == role.length() && authrole.startsWith(role, start)) {
        return true;
      }
      start = end + 1;
    }
    return false;
  }

  private static boolean hasEscapes(String authrole) {
    return authrole.indexOf('%') >= 0;
  }
}
