package io.starling.security.ticket;

import io.starling.security.model.AuthMethod;
import io.starling.security.token.CookieCredential;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The ticket or browser login from which a ticket is derived.
 *
 * <p>A derived ticket's id starts with its parent's id. A revocation therefore finds all
 * descendants and their sessions, even if a ticket in between has been replaced and is no longer
 * stored.
 */
record TicketParent(String id, Instant expires) {

  private static final int GENERATIONS_MAX = 8;

  /** Allowed in URLs, and not part of Base64. */
  private static final char SEPARATOR = '~';

  /** Returns the id that stands for a browser login. */
  static String idOfLogin(String login) {
    return UUID.nameUUIDFromBytes(login.getBytes(StandardCharsets.UTF_8)).toString();
  }

  /** Returns whether a ticket, or one of its ancestors, has one of the ids. */
  static boolean isInLineOf(String ticket, Set<String> ids) {
    return lineOf(ticket).anyMatch(ids::contains);
  }

  /** Returns the ids of a ticket and of its ancestors. */
  static Stream<String> lineOf(String ticket) {
    return IntStream.iterate(
            ticket.length(), end -> end > 0, end -> ticket.lastIndexOf(SEPARATOR, end - 1))
        .mapToObj(end -> ticket.substring(0, end));
  }

  /** Like {@link #isInLineOf}. A stored ticket may name its login only as its opener. */
  static boolean isFromLogin(Ticket ticket, Set<String> ids) {
    String login = CookieCredential.loginOf(ticket.opener());
    return (login != null && ticket.authmethod().equals(AuthMethod.COOKIE.wireName()))
        ? ids.contains(idOfLogin(login))
        : isInLineOf(ticket.id(), ids);
  }

  /** At the end of a chain, a child must replace its parent, whose revocation it could escape. */
  void checkChild(Ticket child, List<Ticket> valid) {
    if (!canHaveChildren()
        && valid.stream().anyMatch(it -> it.id().equals(id) && !it.use().equals(child.use()))) {
      throw new TicketRefused(
          "a chain of tickets that issue each other is limited to "
              + GENERATIONS_MAX
              + "; issue this one with a password or key");
    }
  }

  private boolean canHaveChildren() {
    return id.chars().filter(c -> c == SEPARATOR).count() + 1 < GENERATIONS_MAX;
  }

  String childId(String unique) {
    return (canHaveChildren() ? id : id.substring(0, id.lastIndexOf(SEPARATOR)))
        + SEPARATOR
        + unique;
  }
}
