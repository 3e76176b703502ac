package io.starling.router.realm;

import io.starling.router.heap.HeapSize;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.Descriptions;
import io.starling.router.port.PresenceUris;
import io.starling.router.port.RefusalKind;
import io.starling.router.port.Told;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.InvocationPolicy;
import io.starling.wamp.message.Passthru;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.Receivers;
import io.starling.wamp.message.RegisterOptions;
import io.starling.wamp.message.RetainedState;
import io.starling.wamp.message.SubscribeOptions;
import io.starling.wamp.message.TraceContext;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a session wants to do, as a dynamic authorizer sees it.
 *
 * @param options the message's options that differ from their defaults, except for {@code match}
 */
public record AccessRequest(
    Action action, Uri uri, MatchPolicy match, Map<String, Object> options) {

  /**
   * Options that carry data and request nothing. Most differ in every message, so a decision that
   * depended on them could not be cached.
   */
  private static final Set<String> METADATA =
      Set.of(
          "x_id",
          "_x_id",
          "_id",
          "_traceparent",
          "_tracestate",
          "x_traceparent",
          "x_tracestate",
          TraceContext.TRANSACTION_HASH,
          RefusalKind.CHAIN,
          Descriptions.OPTION,
          RetainedState.REVISION,
          "_retained_revision",
          Told.MQTT);

  /** Returns a request for one URI, without options. */
  public static AccessRequest of(Action action, Uri uri) {
    return of(action, uri, MatchPolicy.EXACT);
  }

  /** Returns a request without options. */
  public static AccessRequest of(Action action, Uri uri, MatchPolicy match) {
    return new AccessRequest(action, uri, match, Map.of());
  }

  /** Returns the request of a CALL. */
  public static AccessRequest of(Uri procedure, CallOptions call) {
    return new Options(call.attributes())
        .add("timeout", call.timeoutMillis(), 0L)
        .add("receive_progress", call.receiveProgress(), false)
        .add("progress", call.progress(), false)
        .add("disclose_me", call.discloseMe(), false)
        .add("rkey", call.routingKey(), null)
        .add(call.passthru())
        .of(Action.CALL, procedure, MatchPolicy.EXACT);
  }

  /** Returns the request of a PUBLISH. */
  public static AccessRequest of(Uri topic, PublishOptions publish) {
    Receivers receivers = publish.receivers();
    return new Options(publish.attributes())
        .add("acknowledge", publish.acknowledge(), false)
        .add("exclude_me", publish.excludeMe(), true)
        .add("disclose_me", publish.discloseMe(), false)
        .add("retain", publish.retain(), false)
        .add("exclude", receivers.exclude(), null)
        .add("exclude_authid", receivers.excludeAuthid(), null)
        .add("exclude_authrole", receivers.excludeAuthrole(), null)
        .add("eligible", receivers.eligible(), null)
        .add("eligible_authid", receivers.eligibleAuthid(), null)
        .add("eligible_authrole", receivers.eligibleAuthrole(), null)
        .add(publish.passthru())
        .of(Action.PUBLISH, topic, MatchPolicy.EXACT);
  }

  /** Returns the request of a SUBSCRIBE. */
  public static AccessRequest of(Uri topic, SubscribeOptions subscribe) {
    return new Options(subscribe.attributes())
        .add("get_retained", subscribe.getRetained() || subscribe.wantsState(), false)
        .of(Action.SUBSCRIBE, topic, subscribe.match());
  }

  /** Returns the request of a REGISTER. {@code force_reregister} is one of its attributes. */
  public static AccessRequest of(Uri procedure, RegisterOptions register) {
    return new Options(register.attributes())
        .add("invoke", register.invoke().wireName(), InvocationPolicy.SINGLE.wireName())
        .add("disclose_caller", register.discloseCaller(), false)
        .add("forward_timeout", register.forwardTimeout(), false)
        .add("concurrency", register.concurrency(), 0)
        .of(Action.REGISTER, procedure, register.match());
  }

  /** Returns the request of a subscriber that wants the retained events. */
  public static AccessRequest ofRetained(Uri topic, MatchPolicy match) {
    return of(topic, SubscribeOptions.DEFAULT.withMatch(match).withGetRetained(true));
  }

  /** Returns the room of a request about presence, or null. */
  public @Nullable Uri room() {
    return action == Action.PUBLISH || action == Action.SUBSCRIBE
        ? PresenceUris.guardedRoom(uri, match)
        : null;
  }

  /** Returns the authorizer's arguments for this request, given the session's details. */
  public Payload toArguments(Map<String, @Nullable Object> session) {
    Uri room = room();
    String verb = action.name().toLowerCase(Locale.ROOT);
    if (room != null) {
      verb = action == Action.PUBLISH ? "presence.join" : "presence.watch";
    }
    Map<String, Object> all = new HashMap<>(options);
    all.put("match", match.wireName());
    return Payload.of(session, (room == null ? uri : room).text(), verb, all);
  }

  /** Returns a result of {@link #toArguments} with another role in the session's details. */
  public static Payload withAuthrole(Payload arguments, String authrole) {
    // The values were in memory together when the question was first asked.
    List<@Nullable Object> values =
        new ArrayList<>(new PayloadReader(Serializers.NESTING_LIMIT).args(arguments, _ -> {}));
    Map<Object, @Nullable Object> session =
        new HashMap<>((Map<?, ?>) Objects.requireNonNull(values.getFirst()));
    session.put("authrole", authrole);
    values.set(0, session);
    return Payload.of(values, Map.of());
  }

  /** Returns the approximate size of the options, in bytes. */
  public long optionBytes() {
    return options.isEmpty() ? 0 : HeapSize.of(options);
  }

  private static final class Options {

    private final Map<String, Object> values;

    Options(Map<String, Object> attributes) {
      values = new HashMap<>(attributes);
      values.keySet().removeAll(METADATA);
    }

    Options add(String name, @Nullable Object value, @Nullable Object usual) {
      if (value != null && !value.equals(usual)) {
        values.put(name, value);
      }
      return this;
    }

    Options add(@Nullable Passthru passthru) {
      return passthru == null
          ? this
          : add("ppt_scheme", passthru.scheme(), null)
              .add("ppt_serializer", passthru.serializer(), null)
              .add("ppt_cipher", passthru.cipher(), null)
              .add("ppt_keyid", passthru.keyId(), null);
    }

    AccessRequest of(Action action, Uri uri, MatchPolicy match) {
      return new AccessRequest(action, uri, match, values.isEmpty() ? Map.of() : values);
    }
  }
}
