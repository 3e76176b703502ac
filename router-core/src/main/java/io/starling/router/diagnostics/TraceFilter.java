package io.starling.router.diagnostics;

import io.starling.router.meta.MetaCall;
import io.starling.router.port.Passage;
import io.starling.router.port.Passage.Party;
import io.starling.router.port.UriPatterns;
import io.starling.router.realm.ReservedUris;
import io.starling.wamp.message.Event;
import io.starling.wamp.uri.Uri;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Selects the messages of a trace; null matches anything. A session, user or address matches the
 * sender or the receiver. This node does not know the publisher of another node's event, so the
 * requester must filter those.
 *
 * @param uri a topic or procedure, in which {@code *} stands for any characters
 * @param session 0 for any
 */
record TraceFilter(
    @Nullable String realm,
    @Nullable String uri,
    @Nullable String user,
    long session,
    @Nullable String address) {

  /** Parses a call's keyword arguments. */
  static TraceFilter of(MetaCall call) {
    return new TraceFilter(
        call.textKeyword("realm"),
        call.textKeyword("uri"),
        call.textKeyword("user"),
        call.positiveKeyword("session", 0),
        call.textKeyword("address"));
  }

  /** Returns the only realm that is traced, or null for all realms. */
  @Nullable Uri realmUri() {
    return realm == null ? null : Uri.of(realm);
  }

  /** Returns whether a message matches, or might match because its sender is unknown. */
  boolean mayFit(Passage passage) {
    return (realm == null || realm.equals(passage.realm().text()))
        && (uri == null
            || (passage.uri() != null && UriPatterns.matchesGlob(uri, passage.uri().text())))
        && (mayLearnSender(passage) || isOfParty(passage))
        && !isOfTrace(passage);
  }

  /** Returns whether the sender or receiver matches the user, session and address. */
  boolean isOfParty(Passage passage) {
    return (user == null || isOf(passage, party -> party.authid().equals(user)))
        && (session == 0 || isOf(passage, party -> party.session() == session))
        && (address == null || isOf(passage, party -> address.equals(party.address())));
  }

  /** The requester finds an event's publisher by the publication id, which MQTT groups lack. */
  private static boolean mayLearnSender(Passage passage) {
    return passage.from().equals(Party.UNKNOWN)
        && !(passage.message() instanceof Event event && event.publication() == 0);
  }

  /** Excludes trace calls, which would otherwise feed the trace endlessly. */
  private static boolean isOfTrace(Passage passage) {
    Uri procedure = passage.uri();
    return procedure != null
        && procedure.text().endsWith(".trace")
        && ReservedUris.contain(procedure);
  }

  private static boolean isOf(Passage passage, Predicate<Party> whose) {
    return whose.test(passage.from()) || whose.test(passage.to());
  }
}
