package io.starling.bench.load;

import io.starling.bench.load.Codec.Template;
import io.starling.bench.load.SessionOptions.Login;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The prebuilt messages of a workload, in one serializer. */
final class WampMessages {

  static final Map<String, Object> NONE = Map.of();
  private static final Map<String, Object> PASSTHRU = Map.of("ppt_scheme", "x_bench");
  private static final Map<String, Object> PASSTHRU_ROLE =
      Map.of("features", Map.of("payload_passthru_mode", true));
  private static final Map<String, Object> POSITIONS =
      Map.of("x_after", "latest", "x_details", true, "x_gaps", true, "x_history_gaps", true);

  final Codec codec;
  final SessionOptions options;
  final byte[] goodbye;
  final Template ping;
  final Template yield;
  final List<Template> register;
  final List<Template> call;
  final List<Template> subscribe;
  final List<Template> publish;

  WampMessages(Serializer serializer, Workload workload, SessionOptions options) {
    this.options = options;
    codec = serializer.newCodec();
    ping = codec.template(MessageType.CALL, NONE, "starling.session.ping");
    goodbye = codec.encode(MessageType.GOODBYE, NONE, "wamp.close.normal");

    List<Object> arguments = List.of(workload.argument(codec));
    Map<String, Object> callOptions = options.passthru ? PASSTHRU : NONE;
    List<?> callArguments =
        options.passthru ? List.of(codec.encode(arguments.getFirst())) : arguments;
    this.yield = codec.template(MessageType.YIELD, callOptions, callArguments);
    register =
        workload.procedures().map(uri -> codec.template(MessageType.REGISTER, NONE, uri)).toList();
    call =
        workload
            .procedures()
            .map(uri -> codec.template(MessageType.CALL, callOptions, uri, callArguments))
            .toList();
    subscribe = workload.topics().map(this::subscribeTo).toList();
    Map<String, Object> publishOptions =
        options.acknowledge
            ? Map.of("acknowledge", true, "x_id", Workload.newPublicationId())
            : NONE;
    publish =
        workload
            .topics()
            .map(uri -> codec.template(MessageType.PUBLISH, publishOptions, uri, arguments))
            .toList();
  }

  Template subscribeTo(String topic) {
    return codec.template(MessageType.SUBSCRIBE, subscribeOptions(), topic);
  }

  Map<String, Object> subscribeOptions() {
    return options.positions ? POSITIONS : NONE;
  }

  /** Throws if the router has not granted what HELLO asked for. */
  void checkWelcome(String message) {
    if (options.resumable && !message.contains("x_resume_token")) {
      throw new IllegalStateException("the session is not resumable");
    }
  }

  byte[] hello(@Nullable Login login) {
    Map<String, Object> rpc = options.passthru ? PASSTHRU_ROLE : NONE;
    Map<String, Object> details = new HashMap<>();
    details.put(
        "roles", Map.of("caller", rpc, "callee", rpc, "publisher", NONE, "subscriber", NONE));
    if (login == null) {
      details.put("authmethods", List.of("anonymous"));
    } else {
      details.putAll(Map.of("authmethods", List.of("oauth2", "ticket"), "authid", login.user()));
    }
    if (options.resumable) {
      details.putAll(Map.of("x_resumable", true, "x_progress", "receipts"));
    }
    return codec.encode(MessageType.HELLO, options.realm, details);
  }
}
