package io.starling.connectors.call;

import static io.starling.kit.attempt.Verdict.PAUSE;
import static io.starling.kit.attempt.Verdict.REJECT;
import static io.starling.kit.attempt.Verdict.RETRY;

import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.starling.connectors.document.Connector;
import io.starling.connectors.document.Procedure;
import io.starling.connectors.document.Webhooks;
import io.starling.connectors.request.RequestTemplate.Filled;
import io.starling.documents.expression.Context;
import io.starling.documents.expression.ExpressionException;
import io.starling.documents.json.Json;
import io.starling.kit.document.Document;
import io.starling.kit.http.Upstreams.Response;
import io.starling.kit.http.WebhookSignature;
import io.starling.router.port.MemoryRefusal;
import io.starling.router.port.Principal;
import io.starling.router.port.ServiceCall;
import io.starling.security.authentication.LoginSecret;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.retry.RetryAfter;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Delivers a consumer's events as the Standard Webhooks specification describes. The consumer owns
 * the order, the retries and the dead letters, so each call is exactly one signed attempt.
 */
final class WebhookBinding implements Binding {

  private static final int GONE = 410;

  /** The statuses with which a receiver refuses one event, and not the webhook as a whole. */
  private static final Set<Integer> REFUSALS = Set.of(400, 413, 422);

  private static final int ATTEMPTS_AFTER_REFUSAL = 3;

  /** A receiver that refuses more events in a row is probably broken, so its backlog is kept. */
  private static final int REJECTIONS_IN_A_ROW_MAX = 3;

  private final Document<Connector> connector;
  private final Procedure procedure;
  private final LoginSecret clusterSecret;
  private final AtomicInteger rejectionsInARow = new AtomicInteger();

  private final ConnectorSecrets secrets;
  private final AttemptLog log;

  WebhookBinding(
      Document<Connector> connector,
      Procedure procedure,
      LoginSecret clusterSecret,
      ConnectorSecrets secrets,
      AttemptLog log) {
    this.secrets = secrets;
    this.log = log;
    this.connector = connector;
    this.procedure = procedure;
    this.clusterSecret = clusterSecret;
  }

  @Override
  public Filled request(ServiceCall call, LongConsumer memory) {
    try {
      return signed(call, memory);
    } catch (IllegalArgumentException | ExpressionException unsendable) {
      if (unsendable instanceof MemoryRefusal refusal && refusal.isFull()) {
        throw refusal;
      }
      throw new Failure(
          REJECT, "the event cannot be sent: " + unsendable.getMessage(), Failure.Dispatched.NO);
    }
  }

  private Filled signed(ServiceCall call, LongConsumer memory) {
    Map<?, ?> event = event(call);

    Map<String, @Nullable Object> kwargs = new LinkedHashMap<>(call.kwargs());
    kwargs.remove(Webhooks.DETAILS_ARG);
    Map<String, @Nullable Object> data = new LinkedHashMap<>();
    data.put("args", call.args());
    data.put("kwargs", kwargs);
    Map<String, @Nullable Object> payload = new LinkedHashMap<>();
    payload.put("type", event.get("topic"));
    payload.put("timestamp", event.get("time"));
    payload.put("data", data);
    Context context = new Context(Map.of(), memory);
    byte[] body = Json.writePlain(payload, memory);

    String id = Webhooks.deliveryId(event.get("publication"));
    String now = Long.toString(Instant.now().getEpochSecond());
    String signatures =
        procedure.signingKeys().stream()
            .map(key -> key.bytes(clusterSecret, connector, procedure.uri()))
            .map(key -> WebhookSignature.standard(key, id, now, body))
            .collect(Collectors.joining(" "));
    Filled unsigned = procedure.request().fill(context);
    unsigned
        .headers()
        .set(HttpHeaderNames.CONTENT_TYPE, HttpHeaderValues.APPLICATION_JSON)
        .set(WebhookSignature.ID, id)
        .set(WebhookSignature.TIMESTAMP, now)
        .set(WebhookSignature.SIGNATURE, signatures);
    return new Filled(unsigned.target(), unsigned.headers(), body);
  }

  /** Returns the event's details; null for a caller who could have chosen them. */
  private static @Nullable Map<?, ?> trustedEvent(ServiceCall call) {
    return Webhooks.DETAILS_ARG.equals(call.trustedKeyword())
            && call.kwargs().get(Webhooks.DETAILS_ARG) instanceof Map<?, ?> event
        ? event
        : null;
  }

  static boolean isTest(ServiceCall call) {
    Map<?, ?> event = trustedEvent(call);
    return event != null && Webhooks.TEST_TYPE.equals(event.get("topic"));
  }

  /** Any other caller could choose the id, the topic and the data that the node signs. */
  private static Map<?, ?> event(ServiceCall call) {
    if (!call.principal().rights().equals(Principal.Rights.ROUTER)) {
      throw new Failure(
          WampUris.NOT_AUTHORIZED,
          "only a consumer can call a webhook; publish to its topic",
          Failure.Dispatched.NO);
    }
    Map<?, ?> event = trustedEvent(call);
    if (event != null) {
      return event;
    }
    throw new Failure(
        PAUSE,
        "a webhook's consumer must belong to an administrator, and have details_arg: "
            + Webhooks.DETAILS_ARG,
        Failure.Dispatched.NO);
  }

  @Override
  public boolean readsBody() {
    return false;
  }

  @Override
  public List<@Nullable Object> result(ServiceCall call, Response response, LongConsumer memory) {
    int status = response.status();
    if (status / 100 == 2) {
      rejectionsInARow.set(0);
      return List.of();
    }
    if (status == GONE) {
      throw Failure.ofStatus(PAUSE, status);
    }
    Duration asked =
        RetryAfter.parse(
            response.headers().get(HttpHeaderNames.RETRY_AFTER), Instant.now(), Duration.ofDays(1));
    if (asked.isPositive()) {
      throw Failure.ofStatus(RETRY, status).with("retry_after_ms", asked.toMillis());
    }
    throw Failure.ofStatus(rejects(call, status) ? REJECT : Failure.BAD_GATEWAY, status);
  }

  /** Logs an attempt. An event that cannot be sent is a dead letter, which has its own reason. */
  @Override
  public void ended(
      ServiceCall call, Duration duration, @Nullable Response response, @Nullable Failure failure) {
    Map<?, ?> event =
        failure != null && response == null && failure.error().equals(REJECT)
            ? null
            : trustedEvent(call);
    if (event != null) {
      log.add(
          new AttemptLog.Attempt(
              System.currentTimeMillis() - duration.toMillis(),
              Webhooks.deliveryId(event.get("publication")),
              event.get("attempt") instanceof Number number ? number.longValue() : 1,
              response == null ? 0 : response.status(),
              duration.toMillis(),
              failure == null
                  ? null
                  : secrets.ofErrors().hide(String.valueOf(failure.getMessage())),
              response == null ? "" : textOf(response)));
    }
  }

  private String textOf(Response response) {
    String body =
        ResponseBody.isCompressed(response)
            ? "(compressed)"
            : secrets.ofErrors().hide(new String(response.body(), StandardCharsets.UTF_8));
    String location = secrets.redirectTarget(response);
    return location == null ? body : "Location: " + location + " " + body;
  }

  /** Returns whether an error status only refuses one event, or unsubscribes. */
  static boolean isFromWorkingReceiver(int status) {
    return REFUSALS.contains(status) || status == GONE;
  }

  /** Decides whether a refused event becomes a dead letter, so that later events can continue. */
  private boolean rejects(ServiceCall call, int status) {
    return REFUSALS.contains(status)
        && event(call).get("attempt") instanceof Number attempt
        && attempt.intValue() >= ATTEMPTS_AFTER_REFUSAL
        && rejectionsInARow.getAndUpdate(count -> Math.min(count + 1, REJECTIONS_IN_A_ROW_MAX))
            < REJECTIONS_IN_A_ROW_MAX;
  }
}
