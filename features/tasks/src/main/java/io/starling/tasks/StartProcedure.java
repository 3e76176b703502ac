package io.starling.tasks;

import io.starling.documents.json.Json;
import io.starling.kit.OtherFeatures;
import io.starling.kit.work.RealmWorkers;
import io.starling.router.policy.TaskPolicy;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.Descriptions;
import io.starling.router.port.Passage.Party;
import io.starling.router.port.ServiceCall;
import io.starling.router.port.Services;
import io.starling.router.port.TaskUris;
import io.starling.router.port.Validator;
import io.starling.router.port.ValueMemory;
import io.starling.security.authentication.LoginSecret;
import io.starling.tasks.run.Request;
import io.starling.tasks.run.TaskIds;
import io.starling.tasks.run.TaskSettings;
import io.starling.tasks.state.Caller;
import io.starling.tasks.state.Input;
import io.starling.tasks.state.Mandate;
import io.starling.tasks.state.Payloads;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.serializer.UnrepresentableException;
import io.starling.wamp.serializer.ValueCodec;
import io.starling.wamp.uri.Uri;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The procedure {@code starling.task.start}. It checks a task like the call that it stands for. */
final class StartProcedure implements Services.Service {

  private static final int KEY_MAX = 256;
  private static final Duration DELAY_MAX = Duration.ofDays(365);
  private static final String SIGNATURE =
      "expected the positional arguments (procedure, args, kwargs): a string, an optional list and"
          + " an optional dict";

  private final TaskSettings settings;
  private final LoginSecret loginSecret;
  private final OtherFeatures features;
  private final ClientRequests requests;
  private final KeyScopes scopes;

  StartProcedure(
      LoginSecret loginSecret,
      OtherFeatures features,
      TaskSettings settings,
      ClientRequests requests) {
    this.settings = settings;
    this.loginSecret = loginSecret;
    this.features = features;
    this.requests = requests;
    this.scopes = new KeyScopes(loginSecret);
  }

  @Override
  public void handle(ServiceCall call) {
    String name = call.firstString();
    if (name == null) {
      throw new IllegalArgumentException(SIGNATURE);
    }
    Uri procedure = Uri.of(name);
    Uri refusal = call.refusal(Action.CALL, procedure);
    if (refusal != null) {
      call.error(
          refusal,
          refusal.equals(WampUris.INVALID_URI)
              ? "the first argument is not a valid procedure"
              : "a task needs the permission wamp.call on " + procedure);
      return;
    }
    TaskPolicy policy = requests.storage().policies().tasks(call.realm(), procedure);
    if (policy == null) {
      call.error(
          TaskUris.NOT_DURABLE,
          procedure
              + " is not durable; the call policy that matches it needs durable: true, and must not"
              + " be paused");
      return;
    }
    Caller caller = requests.callerOf(call);
    if (caller == null) {
      return;
    }
    Payload asked = call.authorizerQuestion(procedure);
    byte[] question = asked == null ? new byte[0] : Payloads.pack(asked);
    Mandate mandate = new Mandate(procedure, caller, call.isDisclosedTo(procedure), asked != null);
    if (call.isLong()) {
      RealmWorkers.shared()
          .execute(
              call.realm(),
              "the task",
              () -> start(call, mandate, question, policy),
              () ->
                  call.decline(
                      WampUris.UNAVAILABLE, "too many large tasks are being started; try again"));
    } else {
      start(call, mandate, question, policy);
    }
  }

  private void start(ServiceCall call, Mandate mandate, byte[] question, TaskPolicy policy) {
    try {
      Request.Start start = read(call, mandate, question, policy);
      Payload payload = Payloads.unpack(start.input().payload());
      if (payload.size() + question.length > settings.payloadSize()) {
        call.error(WampUris.PAYLOAD_SIZE_EXCEEDED, "the arguments exceed tasks.payload-size");
      } else {
        validate(call, mandate.procedure(), payload, () -> requests.submit(call, start));
      }
    } catch (ValueMemory.Refusal full) {
      call.error(full.error(), full.text());
    } catch (IllegalArgumentException | UnrepresentableException invalid) {
      call.error(WampUris.INVALID_ARGUMENT, String.valueOf(invalid.getMessage()));
    }
  }

  private Request.Start read(
      ServiceCall call, Mandate mandate, byte[] question, TaskPolicy policy) {
    ClientFormat.requireKeywords(call, "key", "delay", TaskUris.KEY_SOURCE);
    if (call.args().size() > 3
        || !(argument(call, 1, List.of()) instanceof List<?> args)
        || !(argument(call, 2, Map.of()) instanceof Map<?, ?> kwargs)) {
      throw new IllegalArgumentException(SIGNATURE);
    }
    TaskPolicy paused =
        requests.storage().policies().pausedTasks(call.realm(), mandate.procedure());
    for (Object keyword : kwargs.keySet()) {
      if (keyword.equals(TaskUris.CHECKPOINT)
          || keyword.equals(policy.detailsArg())
          || (paused != null && keyword.equals(paused.detailsArg()))) {
        throw new IllegalArgumentException(
            "a task's caller cannot set the keyword argument " + keyword);
      }
    }
    ValueCodec codec = new ValueCodec(SerializerFormat.CBOR);
    Object key = call.kwargs().get("key");
    String digest =
        key == null
            ? ""
            : UUID.nameUUIDFromBytes(codec.write(canonical(List.of(args, kwargs)))).toString();
    Input input =
        new Input(Payloads.pack(codec.payload(args, kwargs)), question, digest, call.trace());
    String source = ClientFormat.text(call, TaskUris.KEY_SOURCE);
    if (key == null && !source.isEmpty()) {
      throw new IllegalArgumentException(TaskUris.KEY_SOURCE + ": needs a key");
    }
    UUID plainId = key == null ? UUID.randomUUID() : idOf(call.realm(), mandate, key);
    UUID id = scopes.idOf(plainId, mandate.caller().endpoint(), source);
    return new Request.Start(id, mandate, delayMillis(call), policy.deadline(), input, plainId);
  }

  /** A delay that was computed from a time in the past means now. */
  private static long delayMillis(ServiceCall call) {
    return call.kwargs().get("delay") instanceof Number delay && delay.doubleValue() < 0
        ? 0
        : ClientFormat.millis(call, "delay", 0, DELAY_MAX);
  }

  private static Object argument(ServiceCall call, int index, Object fallback) {
    return index < call.args().size()
        ? Objects.requireNonNullElse(call.args().get(index), fallback)
        : fallback;
  }

  /**
   * Removes what differs between client libraries: the order of keys, and the type of whole
   * numbers.
   */
  private static @Nullable Object canonical(@Nullable Object value) {
    return switch (value) {
      case List<?> list -> list.stream().map(StartProcedure::canonical).toList();
      case Map<?, ?> map -> {
        Map<String, @Nullable Object> sorted = new TreeMap<>();
        map.forEach((key, member) -> sorted.put(key.toString(), canonical(member)));
        yield sorted;
      }
      case Double number when number == (double) number.longValue() -> number.longValue();
      case null, default -> value;
    };
  }

  private UUID idOf(Uri realm, Mandate mandate, Object key) {
    if (!(key instanceof String text) || text.isEmpty() || text.length() > KEY_MAX) {
      throw new IllegalArgumentException(
          "key: expected a string of 1 to " + KEY_MAX + " characters");
    }
    Caller caller = mandate.caller();
    List<?> name =
        List.of(
            "task",
            realm.text(),
            caller.grantee().kind().name(),
            caller.user(),
            caller.createdMillis(),
            mandate.procedure().text(),
            text);
    return TaskIds.of(loginSecret.hmac(Json.write(name)));
  }

  private void validate(ServiceCall call, Uri procedure, Payload payload, Runnable ifValid) {
    Validator.Checks checks =
        features
            .extensions()
            .get(Descriptions.class, Descriptions.NONE)
            .validator()
            .of(call.realm());
    Validator.Check check =
        checks == null ? null : checks.find(Validator.Part.ARGUMENTS, procedure, null);
    Consumer<Validator.Verdict> apply =
        verdict -> {
          if (verdict.error() == null) {
            ifValid.run();
          } else {
            call.error(verdict.error(), verdict.text());
          }
        };
    Party sender =
        new Party("", call.session(), call.principal().authid(), call.origin().address());
    Validator.Verdict verdict =
        check == null
            ? Validator.Verdict.ACCEPTED
            : check.validate(new Validator.Input(procedure, payload, false, sender), apply);
    if (verdict != null) {
      apply.accept(verdict);
    }
  }
}
