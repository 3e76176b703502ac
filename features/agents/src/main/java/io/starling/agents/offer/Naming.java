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
 * What an agent knows its offers by: tools and prompts by a name, resources by a URI. Nobody gets
 * calls that are for somebody else, whoever comes first:
 *
 * <ul>
 *   <li>What an administrator has chosen is used as it is.
 *   <li>What is made of the URI of a procedure is for this procedure.
 *   <li>What a callee has chosen is used as it is, unless it is one of the above, could be made of
 *       the URI of somebody else's procedure, or is chosen by several. Then each has something
 *       behind it that only its procedure has.
 * </ul>
 */
final class Naming {

  static final int LENGTH_MAX = Description.NAME_MAX;

  /** Stands before the code of a procedure. */
  private static final String MARK = "___";

  /** More than anybody can find another URI for. */
  private static final int CODE_LENGTH = 16;

  /**
   * The same behind a name that is made of a URI: only who may register its like could find one.
   */
  private static final int HASH_BYTES = 4;

  private final Names names;

  /** Whose URIs make these names; where there are several, the one that has no underscore. */
  private final Map<String, Uri> made = new HashMap<>();

  /** How many callees have chosen a name, or the URI of a resource. */
  private final Map<String, Integer> wishes = new HashMap<>();

  /** The words that URIs begin with. */
  private final Set<String> beginnings = new HashSet<>();

  private final Set<Uri> topics = new HashSet<>();

  /** How the URIs of resources begin that are made of those of topics and procedures. */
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

  /** Returns the word before a separator; nothing where there is none. */
  private static String beginning(String text, char separator) {
    return text.substring(0, Math.max(0, text.indexOf(separator)));
  }

  private static String made(String uri) {
    return uri.replaceAll("[^a-zA-Z0-9-]", "_");
  }

  /** Returns what a URI begins with, up to its last word. */
  private static String neighbourhood(Uri uri) {
    return uri.text().substring(0, uri.text().lastIndexOf('.') + 1);
  }

  /** Returns whether two procedures are next to each other, as those of one service are. */
  static boolean areNeighbours(Offer one, Offer other) {
    return neighbourhood(one.uri).equals(neighbourhood(other.uri));
  }

  /** Returns what an agent knows an offer by. */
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

  /** Returns a URI that stands for one procedure only, whatever others have chosen. */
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
