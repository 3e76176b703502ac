package io.starling.security.authentication;

import io.starling.router.port.Authenticator.Challenge;
import io.starling.router.port.Authenticator.Step;
import io.starling.security.ticket.Ticket;
import io.starling.security.ticket.Tickets;
import io.starling.security.token.TokenException;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * {@code ticket} (WAMP, "Ticket-based Authentication"): the client sends a ticket that its user has
 * issued or, if enabled, the user's password. A ticket that another node has just issued gets half
 * a second to replicate to this node.
 */
final class TicketMethod implements Method {

  /** The retry delays, in milliseconds, for a ticket that may still be replicating. */
  private static final List<Integer> AGAIN = List.of(50, 450);

  private final LoginPool pool;
  private final Tickets tickets;
  private final @Nullable PasswordMethod passwords;

  /**
   * Creates the method.
   *
   * @param pool verifies signatures
   * @param passwords checks secrets that are not tickets; null to accept only tickets
   */
  TicketMethod(LoginPool pool, Tickets tickets, @Nullable PasswordMethod passwords) {
    this.pool = pool;
    this.tickets = tickets;
    this.passwords = passwords;
  }

  @Override
  public void begin(Claim claim, Consumer<Step> next) {
    next.accept(
        new Challenge(
            claim.method().wireName(),
            Map.of(),
            (text, extra, then) -> {
              if (passwords != null && !Tickets.isTicket(text)) {
                passwords.judge(claim, text, then);
              } else {
                judge(claim, text, then, AGAIN);
              }
            }));
  }

  private void judge(Claim claim, String text, Consumer<Step> then, List<Integer> again) {
    pool.judge(claim, text, then, () -> judgeNow(claim, text, then, again));
  }

  private void judgeNow(Claim claim, String text, Consumer<Step> then, List<Integer> again) {
    Ticket ticket;
    try {
      ticket = tickets.verify(claim.realm().uri(), text);
    } catch (TokenException refusal) {
      if (refusal.isEarly() && !again.isEmpty()) {
        CompletableFuture.delayedExecutor(again.getFirst(), TimeUnit.MILLISECONDS)
            .execute(() -> judge(claim, text, then, again.subList(1, again.size())));
        return;
      }
      then.accept(claim.disproven(refusal, "the ticket is refused: " + refusal.why()));
      return;
    }
    Identity identity = claim.identity();
    if (identity == null || !isOf(ticket, claim.realm().uri(), identity)) {
      then.accept(claim.disproven("the ticket belongs to another user"));
    } else if (!tickets.whileGood(ticket, () -> then.accept(claim.proven(proof(claim, ticket))))) {
      then.accept(claim.disproven("the ticket was revoked"));
    }
  }

  private Proof proof(Claim claim, Ticket ticket) {
    Proof proof =
        claim.realm().endsWithTickets()
            ? Proof.by(ticket.id(), ticket.expires())
            : Proof.by(ticket.id());
    return proof.limitedTo(ticket.roles());
  }

  private static boolean isOf(Ticket ticket, Uri realm, Identity identity) {
    Uri keeper = ticket.scope().isSso() ? identity.user().ssoRealmUri() : realm;
    return ticket.authid().equals(identity.user().username())
        && Objects.equals(ticket.issuer(), keeper);
  }
}
