package io.starling.security.ticket;

import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.security.model.AuthMethod;
import io.starling.security.model.User;
import io.starling.security.token.CookieCredential;
import io.starling.security.token.RealmKeys;
import io.starling.security.token.SecretStore;
import io.starling.security.token.SigningKey;
import io.starling.wamp.auth.RandomBytes;
import io.starling.wamp.uri.Uri;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Issues tickets within their parent's lifetime and their user's limit.
 *
 * <p>Threads: safe for all.
 */
final class TicketIssuer {

  private static final int ID_BYTES = 16;

  private final TicketTable table;
  private final ValidTickets valid;
  private final SecurityDirectory directory;
  private final RealmKeys keys;
  private final TicketSettings settings;
  private final Clock clock;

  TicketIssuer(
      TicketTable table,
      ValidTickets valid,
      SecurityDirectory directory,
      RealmKeys keys,
      TicketSettings settings,
      Clock clock) {
    this.table = table;
    this.valid = valid;
    this.directory = directory;
    this.keys = keys;
    this.settings = settings;
    this.clock = clock;
  }

  Tickets.Issued issue(SecretStore.Writing writing, TicketRequest request, String idSuffix) {
    Uri issuer = issuerOf(request);
    SigningKey key = keys.signing(issuer);
    Instant now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
    TicketParent parent = parentOf(request);
    Instant wanted = now.plus(lifeOf(request));
    String id = parent == null ? drawId() : parent.childId(drawId());
    Ticket ticket =
        new Ticket(
            TicketMarks.addTo(id, request, key.id()) + idSuffix,
            issuer,
            request.realm(),
            request.authid(),
            request.scope(),
            request.clientId(),
            request.deviceId(),
            request.authmethod(),
            request.opener(),
            key.id(),
            now,
            parent == null || wanted.isBefore(parent.expires()) ? wanted : parent.expires(),
            request.roles());
    if (parent != null) {
      parent.checkChild(ticket, valid.of(request.realm(), request.authid()));
    }
    add(writing, ticket, request.isOpenerLimited());
    return new Tickets.Issued(ticket, RealmKeys.sign(key, Tickets.TYPE, TicketForm.claims(ticket)));
  }

  /** Returns null for a session that has logged in with neither a ticket nor a cookie. */
  private @Nullable TicketParent parentOf(TicketRequest request) {
    String ticket = Ticket.idOf(request.authmethod(), request.opener());
    String login = CookieCredential.loginOf(request.opener());
    Optional<TicketParent> found;
    if (ticket != null) {
      // A session that has replaced its own ticket continues with the lifetime of the successor.
      List<Ticket> own = valid.of(request.realm(), request.authid());
      found =
          Stream.concat(
                  own.stream().filter(it -> it.id().equals(ticket)),
                  own.stream()
                      .filter(it -> ticket.equals(it.opener()))
                      .sorted(Comparator.comparing(Ticket::expires).reversed()))
              .findFirst()
              .map(it -> new TicketParent(ticket, it.expires()));
    } else if (login != null && request.authmethod().equals(AuthMethod.COOKIE.wireName())) {
      found =
          valid
              .expiryOfLogin(login)
              .map(
                  end ->
                      new TicketParent(
                          TicketParent.idOfLogin(login), end.truncatedTo(ChronoUnit.SECONDS)));
    } else {
      return null;
    }
    return found.orElseThrow(
        () ->
            new TicketRefused(
                "this session's credential has expired or was replaced; log in again to issue a"
                    + " ticket"));
  }

  private Uri issuerOf(TicketRequest request) {
    Realm realm = directory.realm(request.realm());
    User user = realm == null ? null : realm.user(request.authid());
    if (realm == null || user == null) {
      throw new IllegalArgumentException("there is no user " + request.authid());
    }
    if (!request.scope().isSso()) {
      return realm.uri();
    }
    Uri sso = ValidTickets.ssoUri(realm);
    if (sso == null || !Objects.equals(sso, user.ssoRealmUri())) {
      throw new IllegalArgumentException(
          request.authid() + " is not a user of a single sign-on realm");
    }
    return sso;
  }

  private Duration lifeOf(TicketRequest request) {
    Duration asked = request.expiryTime();
    if (asked == null) {
      return settings.expiryTime();
    }
    return asked.compareTo(settings.maxExpiryTime()) > 0 ? settings.maxExpiryTime() : asked;
  }

  private String drawId() {
    byte[] id = RandomBytes.of(ID_BYTES);
    id[0] &= 0x7F; // The id then starts with a letter. Commands would take a dash for an option.
    return Base64.getUrlEncoder().withoutPadding().encodeToString(id);
  }

  private void add(SecretStore.Writing writing, Ticket ticket, boolean isOpenerLimited) {
    List<Ticket> kept = new ArrayList<>();
    for (Ticket other : table.of(ticket.issuer(), ticket.authid())) {
      if (other.expires().isAfter(ticket.issued()) && !other.use().equals(ticket.use())) {
        kept.add(other);
      } else {
        TicketForm.remove(writing, other);
      }
    }
    kept.sort(Comparator.comparing(Ticket::expires));
    int excess = kept.size() + 1 - settings.perUser();
    if (isOpenerLimited) {
      // A limited credential must not displace wider tickets.
      kept.removeIf(other -> other.roles().isEmpty() || !ticket.roles().containsAll(other.roles()));
    }
    if (kept.size() < excess) {
      throw new TicketRefused(
          "the user has reached security.ticket.per-user; revoke one of their tickets first");
    }
    kept.stream().limit(Math.max(0, excess)).forEach(other -> TicketForm.remove(writing, other));
    writing.put(
        new SecretStore.Entry(
            ticket.realm(),
            TicketForm.KIND,
            ticket.id(),
            TicketForm.write(ticket),
            ticket.expires()));
  }
}
