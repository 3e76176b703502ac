package io.starling.agents.offer;

import io.starling.kit.description.Description;
import io.starling.kit.description.Kind;
import io.starling.wamp.auth.Hashes;
import io.starling.wamp.uri.Uri;
import java.math.BigInteger;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Assigns names to tools and prompts, and URIs to resources. No callee can capture another's calls,
 * regardless of registration order:
 *
 * <ul>
 *   <li>An administrator's choice is used unchanged.
 *   <li>A name derived from a procedure's URI is reserved for that procedure.
 *   <li>A callee's choice is used unchanged, unless it is one of the above, could be derived from
 *       another service's URI, or is chosen by several callees. It then gets a suffix that is
 *       unique to its procedure.
 * </ul>
 */
final class Naming {

  static final int LENGTH_MAX = Description.NAME_MAX;

  /** Separates a callee's chosen name from its procedure's hash. */
  private static final String MARK = "___";

  /** Enough base-36 digits that finding a colliding URI is infeasible. */
  private static final int CODE_LENGTH = 16;

  /**
   * The hash after a derived name can be short: a collision needs permission to register a similar
   * URI.
   */
  private static final int HASH_BYTES = 4;

  private final Names names;

  /** The procedure of each derived name. In a conflict, a URI without underscores wins. */
  private final Map<String, Uri> made = new HashMap<>();

  /** How many callees have chosen a name, or the URI of a resource. */
  private final Map<String, Integer> wishes = new HashMap<>();

  /** The first components of the realm's URI and the offers' URIs. */
  private final Set<String> beginnings = new HashSet<>();

  private final Set<Uri> topics = new HashSet<>();

  /** The prefix of resource URIs that are derived from topic and procedure URIs. */
  private final String resources;

  Naming(Names names, List<Offer> offers) {
    this.names = names;
    this.resources = "wamp://" + names.realm() + "/";
    beginnings.add(beginning(names.realm().text(), '.'));
    for (Offer offer : offers) {
      beginnings.add(beginning(offer.uri.text(), '.'));
      if (offer.isTopic) {
        topics.add(offer.uri);
      } else {
        made.merge(made(offer.uri.text()), offer.uri, Naming::first);
      }
      String name = offer.description.name();
      if (name != null) {
        wishes.merge(name, 1, Integer::sum);
      }
      String uri = offer.description.uri();
      if (uri != null) {
        wishes.merge(uri, 1, Integer::sum);
      }
    }
    beginnings.remove("");
  }

  private static Uri first(Uri one, Uri other) {
    return Collections.min(
        List.of(one, other),
        Comparator.comparing((Uri uri) -> uri.text().indexOf('_') >= 0).thenComparing(Uri::text));
  }

  /** Returns the text before the first separator; empty if there is none. */
  private static String beginning(String text, char separator) {
    return text.substring(0, Math.max(0, text.indexOf(separator)));
  }

  private static String made(String uri) {
    return uri.replaceAll("[^a-zA-Z0-9-]", "_");
  }

  /** Returns a URI without its last component. */
  private static String neighbourhood(Uri uri) {
    return uri.text().substring(0, uri.text().lastIndexOf('.') + 1);
  }

  /** Returns whether two URIs differ only in the last component, as within one service. */
  static boolean areNeighbours(Offer one, Offer other) {
    return neighbourhood(one.uri).equals(neighbourhood(other.uri));
  }

  /** Returns the name or resource URI under which agents see an offer. */
  String of(Offer offer) {
    return offer.description.kind() == Kind.RESOURCE ? uri(offer) : name(offer);
  }

  // ---------------------------------------------------------------------------- tools, prompts

  private String name(Offer offer) {
    String own = made(offer.uri.text());
    String wanted = offer.description.name();
    if (wanted != null && !wanted.equals(own)) {
      return names.isNameOf(wanted, offer) || isFree(wanted, offer.uri)
          ? wanted
          : behind(wanted, MARK + code(offer.uri));
    }
    Uri first = made.get(own);
    boolean isOwn =
        first != null
            && first.equals(offer.uri)
            && (names.isNameOf(own, offer) || !names.chosen().containsKey(own));
    return isOwn && own.length() <= LENGTH_MAX ? own : behind(own, "_" + hash(offer.uri));
  }

  /** Returns whether the callee of a procedure can have the name that it has chosen. */
  private boolean isFree(String wanted, Uri uri) {
    String neighbours = made(neighbourhood(uri));
    boolean isOfNeighbours = !neighbours.isEmpty() && wanted.startsWith(neighbours);
    return (isOfNeighbours || !beginnings.contains(beginning(wanted, '_')))
        && !wanted.contains(MARK)
        && wishes.getOrDefault(wanted, 0) == 1
        && !made.containsKey(wanted)
        && !names.chosen().containsKey(wanted);
  }

  private static String behind(String name, String code) {
    return name.substring(0, Math.min(LENGTH_MAX - code.length(), name.length())) + code;
  }

  // -------------------------------------------------------------------------------- resources

  private String uri(Offer offer) {
    String own = resources + offer.uri;
    String wanted = offer.description.uri();
    if (wanted == null || wanted.equals(own)) {
      return offer.isTopic || !topics.contains(offer.uri) ? own : resources + "#" + offer.uri;
    }
    boolean isFree =
        !wanted.startsWith("wamp:")
            && wanted.indexOf('#') < 0
            && wishes.getOrDefault(wanted, 0) == 1
            && !names.chosenUris().containsKey(wanted);
    return names.isUriOf(wanted, offer) || isFree ? wanted : exact(wanted, offer);
  }

  /** Appends the procedure as a fragment, so that the resource URI is unambiguous. */
  static String exact(String uri, Offer offer) {
    return uri + "#" + offer.uri;
  }

  // ------------------------------------------------------------------------------------ codes

  private static String code(Uri uri) {
    String digits = new BigInteger(1, Hashes.sha256(uri.text())).toString(Character.MAX_RADIX);
    return digits.substring(digits.length() - CODE_LENGTH);
  }

  private static String hash(Uri uri) {
    return HexFormat.of().formatHex(Hashes.sha256(uri.text()), 0, HASH_BYTES);
  }
}
