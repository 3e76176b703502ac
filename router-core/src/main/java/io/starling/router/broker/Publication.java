package io.starling.router.broker;

import io.starling.router.loop.Peer;
import io.starling.router.memory.KeptEvent;
import io.starling.router.port.Fate;
import io.starling.router.port.NodeMessage;
import io.starling.router.port.Passage;
import io.starling.router.port.Passage.Party;
import io.starling.router.port.Retained;
import io.starling.router.port.Told;
import io.starling.router.realm.ReservedUris;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.EventDetails;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import org.jspecify.annotations.Nullable;

/**
 * An accepted PUBLISH on its way to subscribers. Immutable. The payload is borrowed from the
 * caller.
 *
 * @param id the publication id
 * @param topic the topic published to
 * @param publisher null for the router itself and for sessions on other nodes
 * @param excludePublisher whether the publisher's own session is excluded
 * @param receivers the black and white lists
 * @param told the event details for subscribers
 * @param retained how it is retained, or null
 * @param intake the ingress batch that waits for slow subscribers, or null
 * @param isDurableExclusion see {@link DurableExclusions}
 * @param payload the payload
 */
record Publication(
    long id,
    Uri topic,
    @Nullable Peer publisher,
    boolean excludePublisher,
    Receivers receivers,
    Told told,
    @Nullable Retained retained,
    @Nullable IngressBatch intake,
    boolean isDurableExclusion,
    Payload payload) {

  Publication(
      long id,
      Uri topic,
      @Nullable Peer publisher,
      boolean excludePublisher,
      Receivers receivers,
      Told told,
      @Nullable Retained retained,
      @Nullable IngressBatch intake,
      Payload payload) {
    this(id, topic, publisher, excludePublisher, receivers, told, retained, intake, false, payload);
  }

  Publication asDurableExclusion() {
    return new Publication(
        id, topic, publisher, excludePublisher, receivers, told, retained, intake, true, payload);
  }

  /** Returns a copy with another id and retention. */
  Publication with(long otherId, @Nullable Retained how) {
    return new Publication(
        otherId,
        topic,
        publisher,
        excludePublisher,
        receivers,
        told,
        how,
        intake,
        isDurableExclusion,
        payload);
  }

  /**
   * Converts another node's publication. Its publisher has no subscription here.
   *
   * @param intake its ingress batch, or null
   */
  static Publication of(NodeMessage.Published message, @Nullable IngressBatch intake) {
    return new Publication(
        message.id(),
        message.topic(),
        null,
        false,
        message.receivers(),
        message.told(),
        message.retained(),
        intake,
        message.isDurableExclusion(),
        message.payload());
  }

  /** Converts it to a message for other nodes. */
  NodeMessage.Published toNodes(Uri realm) {
    return new NodeMessage.Published(
        realm,
        id,
        topic,
        receivers,
        told,
        retained,
        intake == null ? null : intake.awaited(),
        isDurableExclusion,
        payload);
  }

  /** Returns the event that all subscribers of a subscription share. */
  Event event(long subscription, MatchPolicy match) {
    return new Event(subscription, id, details(match, false), payload);
  }

  /** Returns the event with the detail {@code retained}. */
  Event retainedEvent(long subscription, MatchPolicy match) {
    return new Event(subscription, id, details(match, true), payload);
  }

  /** Only pattern subscriptions get the topic in the details. */
  private EventDetails details(MatchPolicy match, boolean isRetained) {
    return EventDetails.of(
        match == MatchPolicy.EXACT ? null : topic,
        told.disclosed(),
        told.trustlevel(),
        isRetained,
        told.passthru(),
        told.attributes());
  }

  /**
   * Returns whether a future reader could receive it. False for events with a list of eligible
   * sessions, and for the router's own.
   */
  boolean isForLater() {
    return receivers.eligible() == null && !ReservedUris.contain(topic);
  }

  /** Returns whether its topic's durable histories store it, so that followers read it there. */
  boolean isRecordable() {
    return isForLater() && (isDurableExclusion || !receivers.namesSessions());
  }

  /** Returns a heap copy for storage. */
  KeptEvent kept() {
    long notTo = excludedPublisher();
    return new KeptEvent(
            id,
            topic,
            notTo,
            notTo != 0,
            receivers,
            told.disclosed(),
            told.trustlevel(),
            told.passthru(),
            told.attributes(),
            payload.onHeap(),
            null)
        .retainedAs(retained);
  }

  /** Returns the publisher, as far as this node knows it. */
  Party from() {
    if (publisher != null) {
      return publisher.party();
    }
    return ReservedUris.contain(topic) ? Party.ROUTER : Party.UNKNOWN;
  }

  /** Describes the event's outcome, for traces and the list of losses. */
  Passage passage(Uri realm, Party to, Fate fate) {
    return new Passage(realm, topic(), event(0, MatchPolicy.EXACT), from(), to, fate);
  }

  /** Returns why a subscriber does not receive it. */
  Fate reason(Peer subscriber) {
    if (excludePublisher && subscriber.equals(publisher)) {
      return Fate.PUBLISHER_EXCLUDED;
    }
    return isFor(subscriber) ? Fate.HIDDEN : Fate.NOT_LISTED;
  }

  private long excludedPublisher() {
    return excludePublisher && publisher != null ? publisher.id() : 0;
  }

  /** Returns whether a subscriber may receive it (WAMP, "Subscriber Black- and Whitelisting"). */
  boolean isFor(Peer subscriber) {
    return !(excludePublisher && subscriber.equals(publisher))
        && (receivers.equals(Receivers.ALL)
            || subscriber.principal().isAmong(receivers, subscriber.id()));
  }
}
