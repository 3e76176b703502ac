package io.starling.router.meta;

import io.starling.router.port.ArgumentLimit;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The arguments of a meta procedure. An optional one may be left out or null.
 *
 * @param required the arguments that must be there
 * @param optional the arguments that may follow
 * @param keywords the only keywords that a caller may pass; null if unknown ones are ignored
 * @param keywordLimits the keywords whose limit is not {@link ArgumentLimit#DEFAULT}
 */
public record Signature(
    List<Argument> required,
    List<Argument> optional,
    @Nullable List<String> keywords,
    Map<String, ArgumentLimit> keywordLimits) {

  /** No arguments. */
  public static final Signature NONE = of();

  /** Bondy's API specifications pass the HTTP caller's identity in this keyword. */
  private static final String BONDY_IDENTITY = "security";

  private static final int SHOWN_NAME_MAX = 64;

  /** Returns a signature with these required arguments. */
  public static Signature of(Argument... required) {
    return new Signature(List.of(required), List.of(), null, Map.of());
  }

  /** Returns this signature with optional arguments. */
  public Signature optionally(Argument... more) {
    return new Signature(required, List.of(more), keywords, keywordLimits);
  }

  /**
   * Returns this signature, refusing all other keywords. Every procedure that changes something
   * needs this, because a caller may rely on a keyword such as {@code dry_run}.
   */
  public Signature onlyKeywords(String... known) {
    return new Signature(required, optional, List.of(known), keywordLimits);
  }

  /** Returns this signature with other limits for some keywords. */
  public Signature limiting(Map<String, ArgumentLimit> limits) {
    return new Signature(required, optional, keywords, limits);
  }

  /** Throws a {@link Refusal} for a keyword whose value is too large. */
  void checkSizes(Map<String, @Nullable Object> kwargs) {
    kwargs.forEach(
        (name, value) -> {
          String excess = keywordLimits.getOrDefault(name, ArgumentLimit.DEFAULT).excess(value);
          if (excess != null) {
            throw Refusal.invalidArgument(
                (name.length() <= SHOWN_NAME_MAX ? name : "a keyword") + ": " + excess);
          }
        });
  }

  /** Throws a {@link Refusal} for a keyword that {@link #onlyKeywords} has excluded. */
  void checkKeywords(Set<String> given) {
    if (keywords != null) {
      refuseUnknown(
          "keyword",
          given.stream().filter(name -> !name.equals(BONDY_IDENTITY)).toList(),
          keywords);
    }
  }

  /** Throws a {@link Refusal} for the first keyword or option whose name is not known. */
  public static void refuseUnknown(String kind, Collection<String> given, List<String> known) {
    for (String name : given) {
      if (!known.contains(name)) {
        throw Refusal.invalidArgument(
            "nothing was changed: unknown "
                + kind
                + (name.length() <= SHOWN_NAME_MAX ? " '" + name + "'" : "")
                + "; known here: "
                + (known.isEmpty() ? "none" : String.join(", ", known)));
      }
    }
  }

  /**
   * Validates a call's arguments, and returns them. Strips a leading argument with the caller's own
   * realm, which Bondy's API has.
   *
   * @throws Refusal if they do not match this signature
   */
  List<@Nullable Object> check(List<@Nullable Object> args, String realm) {
    String mismatch = mismatch(args);
    if (mismatch == null) {
      return args;
    }
    if (!args.isEmpty() && realm.equals(args.getFirst())) {
      List<@Nullable Object> rest = args.subList(1, args.size());
      if (mismatch(rest) == null) {
        return rest;
      }
    }
    throw Refusal.invalidArgument(mismatch);
  }

  private @Nullable String mismatch(List<@Nullable Object> args) {
    int most = required.size() + optional.size();
    if (args.size() < required.size() || args.size() > most) {
      return "expected "
          + (optional.isEmpty() ? "" + most : required.size() + " to " + most)
          + " positional arguments, found "
          + args.size();
    }
    for (int i = 0; i < args.size(); i++) {
      String mismatch = mismatch(i, args.get(i));
      if (mismatch != null) {
        return mismatch;
      }
    }
    return null;
  }

  private @Nullable String mismatch(int index, @Nullable Object value) {
    if (index < required.size()) {
      return required.get(index).mismatch(index, value);
    }
    return value == null ? null : optional.get(index - required.size()).mismatch(index, value);
  }
}
