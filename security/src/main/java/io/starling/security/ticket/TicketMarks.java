package io.starling.security.ticket;

import io.starling.security.oauth.OwnToken;
import io.starling.wamp.auth.Hashes;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parts of a ticket's id that stand for its signing key, its client application, and the access
 * token with which it was issued.
 *
 * <p>Sessions and tasks keep only the id, and outlive the stored ticket. The marks let a revocation
 * find them after the ticket has expired or been replaced. A derived ticket's id starts with its
 * parent's, so it has the marks of its ancestors too.
 */
final class TicketMarks {

  // The capital letters tell a mark from the user's generation, which follows a dot too.
  private static final String KEY = ".K";
  private static final String CLIENT = ".C";
  private static final String TOKEN = ".T";

  /** Twelve characters, and too many bits to find a name with another tenant's mark. */
  private static final int DIGEST_BYTES = 9;

  private static final Pattern MARK = Pattern.compile("\\.[A-Z][\\w-]+");

  private TicketMarks() {}

  /** Appends those marks to a new ticket's id that it has not inherited. */
  static String addTo(String id, TicketRequest request, String keyId) {
    List<String> marks = new ArrayList<>(List.of(ofKey(keyId)));
    String client = request.clientId();
    if (client != null) {
      marks.add(ofClient(request.realm(), client));
    }
    OwnToken token = OwnToken.of(request.authmethod(), request.opener());
    if (token != null) {
      marks.add(ofKey(token.keyId()));
      marks.add(ofToken(request.realm(), token.id()));
      marks.add(ofToken(request.realm(), token.login()));
    }
    return marks.stream()
        .distinct()
        .filter(mark -> !id.contains(mark))
        .collect(Collectors.joining("", id, ""));
  }

  static String ofKey(String keyId) {
    return KEY + digest(keyId);
  }

  /** Returns the mark of the tickets that were issued for a client in a realm. */
  static String ofClient(Uri realm, String client) {
    return CLIENT + digest(realm + " " + client);
  }

  /** Returns the mark of the tickets that were issued with an access token, or with its login. */
  static String ofToken(Uri realm, String id) {
    return TOKEN + digest(realm + " " + id);
  }

  /** Returns the marks of a ticket and its ancestors. */
  static Stream<String> in(String ticket) {
    return MARK.matcher(ticket).results().map(MatchResult::group);
  }

  /** Returns whether an id has the mark of a key. A stored id can have no marks at all. */
  static boolean hasKey(String ticket) {
    return ticket.contains(KEY);
  }

  private static String digest(String name) {
    return Base64.getUrlEncoder().encodeToString(Arrays.copyOf(Hashes.sha256(name), DIGEST_BYTES));
  }
}
