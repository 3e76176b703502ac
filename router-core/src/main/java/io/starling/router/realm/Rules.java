package io.starling.router.realm;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.port.Access;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.BuiltInProcedure;
import io.starling.router.port.Compatibility;
import io.starling.router.port.Counter;
import io.starling.router.port.Limits;
import io.starling.router.port.Principal.Rights;
import io.starling.router.port.Quota;
import io.starling.router.port.RealmSettings;
import io.starling.router.port.RealmSettings.Disclosure;
import io.starling.router.port.TaskUris;
import io.starling.router.port.Told;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Passthru;
import io.starling.wamp.message.Role;
import io.starling.wamp.message.SubscribeOptions;
import io.starling.wamp.message.TraceContext;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import io.starling.wamp.uri.UriEscapes;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Applies a realm's settings and permissions to requests, for the dealer and the broker.
 *
 * <p>Threads: belongs to one loop.
 */
public final class Rules {

  /** The realms that an event or a call has passed through. It prevents loops between bridges. */
  public static final String VIA = "x_via";

  /** Identifies the bridge entry that has copied a retained event. */
  public static final String MIRROR = "x_mirror";

  /** How many seconds an event is retained; bridges pass it on with the event. */
  public static final String RETAINED_TTL = Told.RETAINED_TTL;

  private final Loop loop;
  private final Permissions permissions;
  private RealmSettings settings;
  private boolean disclosesByDefault;
  private boolean hasBondyOptions;
  private @Nullable DynamicPermissions dynamic;

  public Rules(Loop loop, RealmSettings settings, Permissions permissions) {
    this.loop = loop;
    this.permissions = permissions;
    this.settings = settings;
    setSettings(settings);
  }

  public RealmSettings settings() {
    return settings;
  }

  public void setSettings(RealmSettings settings) {
    this.settings = settings;
    this.disclosesByDefault = settings.compatibility().disclosesByDefault() && !forbidsDisclosure();
    this.hasBondyOptions = settings.compatibility().hasBondyOptions();
  }

  /** Returns whether a callee has reached its limit of pending invocations, and counts that. */
  public boolean isBusy(Peer callee, int invocations) {
    long invocationsMax = callee.limit(Quota.PENDING_INVOCATIONS);
    boolean isBusy = invocationsMax > 0 && invocations >= invocationsMax;
    if (isBusy) {
      loop.counters().add(Quota.PENDING_INVOCATIONS);
    }
    return isBusy;
  }

  /** Sets the dynamic authorizers, or null if the realm has none. */
  public void setDynamic(@Nullable DynamicPermissions dynamic) {
    this.dynamic = dynamic;
  }

  public Limits limits() {
    return loop.limits();
  }

  /** Returns whether a URI is well-formed for its match policy, and not too long. */
  public boolean isValid(Uri uri, MatchPolicy match) {
    return isShortEnough(uri) && uri.isValid(match.rule(settings.strictUris()));
  }

  /** The limit applies before escaping, which at most triples a URI's length. */
  private boolean isShortEnough(Uri uri) {
    int limit = limits().uriLength();
    return uri.length() <= limit
        || (uri.length() <= 3 * limit && UriEscapes.unescapedLength(uri) <= limit);
  }

  /** Returns whether a URI is well-formed and not the router's own. */
  public boolean isOpenToClients(Uri uri, MatchPolicy match) {
    return isValid(uri, match) && !ReservedUris.contain(uri);
  }

  /** Returns the error that refuses an action, or null if it is allowed. Counts a refusal. */
  public @Nullable Uri refusal(Peer peer, Action action, Uri uri, MatchPolicy match) {
    if (action == Action.CALL && BuiltInProcedure.needsNoGrant(uri)) {
      return null;
    }
    Decision asked = currentDecision(peer, action, uri, match);
    Uri refusal =
        asked == null
            ? permissions.refusal(peer.principal().rights(), action, uri, match)
            : asked.refusal();
    if (refusal != null) {
      loop.count(
          refusal.equals(WampUris.NOT_AUTHORIZED)
              ? Counter.NOT_AUTHORIZED
              : Counter.AUTHORIZER_FAILURES);
    }
    return refusal;
  }

  /** Returns the message of a {@link #refusal}. It names a grant that is easy to overlook. */
  public String refusalMessage(Uri refusal, Peer peer, Action action, Uri uri, MatchPolicy match) {
    String message = Decision.message(refusal, action, uri);
    String missing =
        refusal.equals(WampUris.NOT_AUTHORIZED)
            ? permissions.missingGrant(peer.principal().rights(), action, uri, match)
            : null;
    return missing == null ? message : message + " without " + missing;
  }

  /** Returns the authorizer's decision on the message that is being handled, or null. */
  public @Nullable Decision currentDecision(Peer peer, Action action, Uri uri, MatchPolicy match) {
    return dynamic == null ? null : dynamic.current(peer, action, uri, match);
  }

  /** Returns the grants' decision on an action on one URI. It counts no refusal. */
  public Access decide(Peer peer, Action action, Uri uri) {
    return decide(peer, action, uri, MatchPolicy.EXACT);
  }

  /** Returns the grants' decision on an action on all URIs of a pattern. */
  public Access decide(Peer peer, Action action, Uri uri, MatchPolicy match) {
    return permissions.access(peer.principal().rights(), action, uri, match);
  }

  /**
   * Decides requests, with the dynamic authorizer where necessary. The decisions arrive on this
   * loop, at once if they are known. A session's inquiries end in the order in which they began.
   * They are dropped if the session closes.
   */
  public void authorize(Peer peer, Inquiry inquiry) {
    if (dynamic != null && dynamic.authorize(peer, inquiry)) {
      return;
    }
    for (int i = 0; i < inquiry.size(); i++) {
      AccessRequest request = inquiry.request(i);
      Uri refusal =
          permissions.refusal(
              peer.principal().rights(), request.action(), request.uri(), request.match());
      if (!inquiry.decided(i, Decision.of(refusal))) {
        break;
      }
    }
    inquiry.ended();
  }

  /**
   * Returns whether a session can subscribe to a pattern only if its events are filtered, because
   * the grants allow some of its topics. A dynamic authorizer decides on whole patterns, so its
   * sessions have no filtered subscriptions.
   */
  public boolean filtersSubscription(Peer peer, Uri pattern, MatchPolicy match) {
    return match != MatchPolicy.EXACT
        && peer.link().allowsFilteredSubscriptions()
        && isRefusedByGrants(peer, Action.SUBSCRIBE, pattern, match)
        && permissions.mayUse(peer.principal().rights(), Action.SUBSCRIBE, pattern, match);
  }

  /** Returns whether a dynamic authorizer decides what a session's grants leave open. */
  public boolean hasAuthorizer(Peer peer) {
    return dynamic != null && dynamic.covers(peer);
  }

  /** Returns whether a session may replace a registration with {@code force_reregister}. */
  public boolean mayReplace(Peer peer, Uri uri, MatchPolicy match) {
    return permissions.mayReplace(peer.principal().rights(), uri, match);
  }

  /** Returns whether grants alone refuse an action, without counting a refusal. */
  public boolean isRefusedByGrants(Peer peer, Action action, Uri uri, MatchPolicy match) {
    return !hasAuthorizer(peer)
        && permissions.refusal(peer.principal().rights(), action, uri, match) != null;
  }

  /** Returns whether a session may call a procedure by a grant that names it or its namespace. */
  public boolean isGrantedByName(Peer peer, Uri procedure) {
    return permissions.isGrantedByName(peer.principal().rights(), procedure);
  }

  /** Returns whether a session acts as a member of a group. */
  public boolean isInGroup(Peer peer, String group) {
    return permissions.isInGroup(peer.principal().rights(), group);
  }

  /** Returns a version that changes with the realm's permissions. */
  public long rightsVersion() {
    return permissions.version();
  }

  /** Returns how often the application has declared a session's decisions outdated. */
  public long reauthorizations(Peer peer) {
    return dynamic == null ? 0 : dynamic.reauthorizations(peer);
  }

  /**
   * Returns the procedures and topics that the meta API may reveal to a peer.
   *
   * @param action CALL for a meta procedure, or SUBSCRIBE for a meta topic
   * @param by that procedure or topic
   */
  public Visibility sight(Peer peer, Action action, Uri by) {
    return new Visibility(permissions, peer.principal().rights(), action, by);
  }

  /** Returns whether a subject may end a session of this loop, or its routes. */
  public boolean mayEnd(Rights subject, Peer session) {
    return settings.compatibility().protects(session.principal())
        ? permissions.mayEndAll(subject)
        : permissions.mayEnd(subject, session.principal().rights());
  }

  /** Asks the authorizer again about something that a session holds. A refusal revokes it later. */
  public void review(Peer peer, AccessRequest held) {
    if (dynamic != null) {
      dynamic.review(peer, held);
    }
  }

  /** Returns whether a request for disclosure must be refused. */
  public boolean forbidsDisclosure() {
    return settings.disclosure() == Disclosure.NEVER;
  }

  /** Returns whether a client wants disclosure, given that it has asked, declined or neither. */
  public boolean wantsDisclosure(boolean asks, boolean declines) {
    return asks ? !forbidsDisclosure() : disclosesByDefault && !declines;
  }

  /** See {@link Compatibility#hasBondyOptions}. */
  public boolean hasBondyOptions() {
    return hasBondyOptions;
  }

  /** Returns whether a peer's identity is disclosed, given its own preference. */
  public boolean discloses(Peer peer, Action action, Uri uri, boolean wanted) {
    Decision asked = currentDecision(peer, action, uri, MatchPolicy.EXACT);
    return wanted
        || settings.disclosure() == Disclosure.ALWAYS
        || (!forbidsDisclosure()
            && ((asked != null && asked.disclose())
                || permissions.discloses(peer.principal().rights(), action, uri)));
  }

  /**
   * Returns whether a message violates payload passthru mode, and reports the violation (WAMP,
   * "Payload Passthru Mode"). The sender must have announced the mode, and the payload must be one
   * element, which is not inspected.
   *
   * @param where the location for the error message, such as {@code CALL.Options}
   */
  public boolean endsForPassthru(
      Peer sender, Role role, @Nullable Passthru passthru, Message message, String where) {
    if (passthru == null) {
      return false;
    }
    if (!sender.supports(role, passthru)) {
      sender.violate(
          message, where + ".ppt_scheme: payload_passthru_mode was not announced in HELLO");
      return true;
    }
    if (!loop.payloads().isOneArgument(message.payload())) {
      sender.violate(
          message,
          where
              + ".ppt_scheme: a passthru payload must be one positional argument, without keyword"
              + " arguments");
      return true;
    }
    return false;
  }

  /** Returns the trust level of a caller or publisher, or -1 if the realm assigns none. */
  public long trustLevel(@Nullable Peer peer) {
    return peer == null ? -1 : settings.routing().trustLevels().of(peer.principal());
  }

  /**
   * Returns the custom attributes for receivers: those that this realm relays, and always the trace
   * context.
   */
  public Map<String, Object> relayed(Map<String, Object> attributes) {
    if (attributes.isEmpty()) {
      return Map.of();
    }
    if (attributes.size() == 1 && attributes.containsKey(Told.MQTT)) {
      return attributes;
    }
    Map<String, Object> relayed = new HashMap<>(attributes);
    relayed.keySet().removeIf(name -> !isRelayed(name));
    TraceContext trace = TraceContext.of(attributes);
    return trace == null ? relayed : trace.addedTo(relayed);
  }

  private boolean isRelayed(String name) {
    return name.equals(VIA)
        || name.equals(MIRROR)
        || name.equals(Told.MQTT)
        || name.equals(Told.MCP_RESULT)
        || name.equals(RETAINED_TTL)
        || (hasBondyOptions && name.equals("_baggage"))
        || (settings.routing().relayCustomAttributes().contains(name)
            && !name.equals(TaskUris.DETAILS)
            && !name.equals(Told.CONSUMER)
            && !name.equals(SubscribeOptions.GAP)
            && !name.equals(SubscribeOptions.RETAINED_END));
  }
}
