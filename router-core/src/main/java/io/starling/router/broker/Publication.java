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
 * An accepted PUBLISH on its way to subscribers. Immutable; the payload is borrowed from who hands
 * the publication over.
 *
 * @param id the publication id
 * @param topic the topic published to
 * @param publisher who published, null for the router itself and for sessions of other nodes
 * @param excludePublisher whether the publisher's own session is left out
 * @param receivers the black and white lists
 * @param told what subscribers are told beside the payload
 * @param retained how it is kept for later subscribers, or null
 * @param intake waits for slow subscribers; null but for events of other systems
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

  /** Returns the publication with another id, or another retention. */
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
   * Returns a publication of another node; its publisher has no subscription here.
   *
   * @param intake that it belongs to, or null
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

  /** Returns the same for other nodes. */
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

  /** Returns the event for a subscription: the same for all its subscribers. */
  Event event(long subscription, MatchPolicy match) {
    return new Event(subscription, id, details(match, false), payload);
  }

  /** Returns the event with the detail {@code retained}. */
  Event retainedEvent(long subscription, MatchPolicy match) {
    return new Event(subscription, id, details(match, true), payload);
  }

  /** Pattern subscriptions are told the topic; exact ones know it. */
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
   * Returns whether a later reader could be a receiver. Events for eligible sessions have no such
   * reader, and neither have the router's own.
   */
  boolean isForLater() {
    return receivers.eligible() == null && !ReservedUris.contain(topic);
  }

  /** Returns whether its topic's durable histories store it, so that followers read it there. */
  boolean isRecordable() {
    return isForLater() && (isDurableExclusion || !receivers.namesSessions());
  }

  /** Returns the same to be remembered. */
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

  /** Returns who has published it, as far as this node knows. */
  Party from() {
    if (publisher != null) {
      return publisher.party();
    }
    return ReservedUris.contain(topic) ? Party.ROUTER : Party.UNKNOWN;
  }

  /** Describes what has become of its event, for traces and the list of losses. */
  Passage passage(Uri realm, Party to, Fate fate) {
    return new Passage(realm, topic(), event(0, MatchPolicy.EXACT), from(), to, fate);
  }

  /** Returns why it is not for a subscriber. */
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
