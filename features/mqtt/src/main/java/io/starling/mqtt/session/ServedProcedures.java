package io.starling.mqtt.session;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.starling.mqtt.packet.Delivery;
import io.starling.mqtt.packet.MessageProperties;
import io.starling.mqtt.packet.MqttMessage;
import io.starling.mqtt.packet.Packet;
import io.starling.mqtt.packet.ReasonCode;
import io.starling.mqtt.packet.Version;
import io.starling.mqtt.payload.Attributes;
import io.starling.mqtt.payload.MqttPayload;
import io.starling.mqtt.persistent.state.Subscription;
import io.starling.mqtt.topic.Topic;
import io.starling.mqtt.topic.TopicFilter;
import io.starling.router.loop.LongMap;
import io.starling.router.port.Fate;
import io.starling.router.port.SendResult;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.ErrorDetails;
import io.starling.wamp.message.Ids;
import io.starling.wamp.message.Invocation;
import io.starling.wamp.message.InvocationDetails;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Register;
import io.starling.wamp.message.RegisterOptions;
import io.starling.wamp.message.Registered;
import io.starling.wamp.message.Unregister;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.message.Yield;
import io.starling.wamp.message.YieldOptions;
import io.starling.wamp.uri.Uri;
import io.starling.wamp.uri.UriRule;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The procedures that one client serves. Subscribing to {@code $rpc/TOPIC} registers a procedure.
 * Each invocation is a request on that topic, with the response topic {@code $reply/SESSION/ID}.
 * The session id keeps a response that the client repeats after a reconnect from answering another
 * caller.
 *
 * <p>A persistent session stores these filters among its subscriptions, and each of its connections
 * registers them again.
 */
final class ServedProcedures {

  static final String RESPONSES = "$reply/";

  private static final Pattern RESPONSE_TOPIC =
      Pattern.compile("\\$reply/([0-9]{1,16})/([1-9][0-9]{0,15})");

  private static final String NEEDS_MQTT_5 =
      "serving $rpc/ needs MQTT 5, because earlier versions have no response topics";

  private static final Logger LOG = LoggerFactory.getLogger(ServedProcedures.class);

  private record Served(Uri uri, Packet.SubscriptionOptions options) {}

  private final MqttSession session;
  private final Map<String, Long> registrations = new HashMap<>();
  private final LongMap<Served> served = new LongMap<>();
  private long lastInvocation;

  ServedProcedures(MqttSession session) {
    this.session = session;
  }

  void register(Packet.Subscription wanted, Consumer<Outcome> then) {
    TopicFilter pattern = patternOf(wanted.filter());
    Long present = registrations.get(wanted.filter());
    Outcome unstorable =
        session.persistent() == null ? null : session.stored().refusalOf(wanted.filter());
    if (pattern == null) {
      then.accept(
          Outcome.invalid(
              ReasonCode.TOPIC_FILTER_INVALID, "a request filter cannot contain both + and #"));
    } else if (!hasResponseTopics()) {
      then.accept(refuseVersion(pattern));
    } else if (unstorable != null) {
      then.accept(unstorable);
    } else if (present != null) {
      then.accept(add(wanted, pattern, present));
    } else {
      long request = session.nextRequest();
      session.submit(
          request,
          registerOf(request, pattern),
          answer ->
              then.accept(
                  answer instanceof Registered done
                      ? add(wanted, pattern, done.registration())
                      : Outcome.of((Error) answer)));
    }
  }

  private static @Nullable TopicFilter patternOf(String filter) {
    return TopicFilter.of(filter.substring(Subscription.PROCEDURE.length())).asWampPattern();
  }

  private static Register registerOf(long request, TopicFilter pattern) {
    return new Register(request, RegisterOptions.DEFAULT.withMatch(pattern.match()), pattern.uri());
  }

  private boolean hasResponseTopics() {
    return session.encoder().version() == Version.V5;
  }

  /** The client gets no reason string, so operators need to be told. */
  private Outcome refuseVersion(TopicFilter pattern) {
    Register refused = registerOf(Ids.MAX, pattern);
    session.handle().refused(pattern.uri(), refused, Fate.FEATURE_NOT_SUPPORTED, NEEDS_MQTT_5);
    // Without the client id, the log merges the warnings about a whole fleet.
    LOG.atWarn()
        .addKeyValue("realm", session.realm().uri())
        .addKeyValue("error", NEEDS_MQTT_5)
        .log("refused a subscription of an MQTT 3 client; `starling why dropped` names the client");
    return Outcome.invalid(ReasonCode.IMPLEMENTATION_SPECIFIC_ERROR, NEEDS_MQTT_5);
  }

  /** Returns false if the client's version or its grants are certain to refuse a stored filter. */
  boolean mayBeAllowed(String filter) {
    TopicFilter pattern = patternOf(filter);
    return pattern != null
        && hasResponseTopics()
        && !session.handle().refusesRegistration(pattern.uri(), pattern.match());
  }

  boolean hasRegistrations() {
    return !served.isEmpty();
  }

  private Outcome add(Packet.Subscription wanted, TopicFilter pattern, long registration) {
    registrations.put(wanted.filter(), registration);
    served.put(registration, new Served(pattern.uri(), wanted.options()));
    if (session.persistent() != null) {
      session.stored().put(new Subscription(wanted.filter(), false, wanted.options()));
    }
    return new Outcome(ReasonCode.granted(wanted.options().qos()), "");
  }

  void unregister(String filter, Consumer<Outcome> then) {
    boolean wasStored = session.hasStored() && session.stored().remove(filter);
    Long registration = registrations.remove(filter);
    if (registration == null) {
      then.accept(
          new Outcome(wasStored ? ReasonCode.SUCCESS : ReasonCode.NO_SUBSCRIPTION_EXISTED, ""));
      return;
    }
    long request = session.nextRequest();
    session.submit(
        request,
        new Unregister(request, registration),
        _ -> {
          served.remove(registration);
          then.accept(new Outcome(ReasonCode.SUCCESS, ""));
        });
  }

  /** Sends an invocation to the client. */
  SendResult invoke(Invocation invocation) {
    Served procedure = Objects.requireNonNull(served.get(invocation.registration()));
    InvocationDetails details = invocation.details();
    Topic called = Topic.of(Objects.requireNonNullElse(details.procedure(), procedure.uri()));
    if (called == null || !Topic.isName(Subscription.PROCEDURE + called)) {
      return SendResult.UNREPRESENTABLE;
    }
    Topic topic = Topic.of(Subscription.PROCEDURE + called);
    MqttMessage sent =
        Attributes.toMessage(topic, details.attributes(), invocation.payload(), false);
    if (sent == null) {
      return SendResult.UNREPRESENTABLE;
    }
    lastInvocation = Math.max(lastInvocation, invocation.request());
    String id = session.handle().id() + "/" + invocation.request();
    MessageProperties given = sent.properties();
    MessageProperties properties =
        new MessageProperties(
            given.payloadFormat(),
            given.expirySeconds(),
            given.contentType(),
            RESPONSES + id,
            id.getBytes(US_ASCII),
            given.user());
    int qos = Math.min(sent.qos(), procedure.options().qos());
    MqttMessage request = new MqttMessage(topic, qos, false, properties, sent.payload());
    return session
        .outbound()
        .send(
            new Delivery(request, qos, false, Subscriptions.identifiers(procedure.options())),
            null);
  }

  /** Answers an invocation with a message on its response topic. Returns why not, or null. */
  @Nullable Outcome respond(MqttMessage response) {
    Matcher topic = RESPONSE_TOPIC.matcher(response.topic().name());
    if (!topic.matches()) {
      return Outcome.invalid(ReasonCode.TOPIC_NAME_INVALID, "no request has this response topic");
    }
    long invocation = Long.parseLong(topic.group(2));
    if (Long.parseLong(topic.group(1)) != session.handle().id() || invocation > lastInvocation) {
      session
          .handle()
          .refused(
              response.topic().uri(),
              Publications.confirmed(Ids.MAX, response, false),
              Fate.CANCELED,
              "the response belongs to a request of an earlier connection");
      return null;
    }
    String error = response.properties().userValue(Request.ERROR);
    Payload payload = new MqttPayload(response);
    if (error == null) {
      session.submit(new Yield(invocation, YieldOptions.DEFAULT, payload));
    } else {
      Uri uri = Uri.of(error).isValid(UriRule.LOOSE) ? Uri.of(error) : WampUris.RUNTIME_ERROR;
      session.submit(
          new Error(MessageType.INVOCATION, invocation, ErrorDetails.DEFAULT, uri, payload));
    }
    return null;
  }
}
