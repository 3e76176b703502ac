package io.starling.contract.heap;

import io.starling.contract.node.Tenant;
import io.starling.contract.wire.RawSocket;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * The custom options that the node interprets. A flag has no size, but can make the node build
 * objects, so most of these loads send many small requests.
 */
final class OptionLoads {

  private static final int MANY = 150;
  private static final String TRACE = "00-" + "1".repeat(32) + "-" + "2".repeat(16) + "-01";

  private OptionLoads() {}

  static List<Load> all() {
    return List.of(
        requests(
            "watchers",
            RawSocket.SUBSCRIBE,
            "app.",
            MANY,
            (_, _) -> with(Map.of("match", "prefix"), "x_retained_state")),
        requests(
            "subscribers",
            RawSocket.SUBSCRIBE,
            "app.",
            MANY,
            (_, _) ->
                with(
                    Map.of(),
                    "get_retained",
                    "x_separate",
                    "x_gaps",
                    "x_details",
                    "x_retained_end",
                    "x_retain_as_published")),
        requests(
            "followers",
            RawSocket.SUBSCRIBE,
            "com.",
            MANY,
            (_, _) ->
                with(
                    Map.of("x_after", "earliest"),
                    "get_retained",
                    "x_history_gaps",
                    "x_include_own",
                    "x_retained_once")),
        requests(
            "callees",
            RawSocket.REGISTER,
            "app.",
            1,
            (large, i) ->
                with(
                    Map.of(
                        "x_labels",
                        Map.of("v", "n" + i),
                        "invoke",
                        "roundrobin",
                        "x_task_concurrency",
                        100,
                        "x_prefer",
                        "node",
                        "x_description",
                        large.structure(i)),
                    "x_last_resort",
                    "x_disclose_session_info")),
        requests(
            "callers",
            User.CALL,
            "open.",
            MANY / 3,
            (_, _) ->
                with(
                    Map.of("x_traceparent", TRACE, "x_tracestate", "a=" + "b".repeat(500)),
                    "x_idempotent",
                    "x_caller_retries",
                    "x_cancel_waiting_only",
                    "x_mcp_result")),
        requests(
            "deduplication",
            RawSocket.PUBLISH,
            "com.",
            MANY,
            (_, i) ->
                with(
                    Map.of(
                        "x_id",
                        i + "x".repeat(50),
                        "x_id_source",
                        "s" + i,
                        "x_chain",
                        i,
                        "x_id_window",
                        600_000),
                    "acknowledge",
                    "x_id_long")),
        requests(
            "stored values",
            RawSocket.PUBLISH,
            "app.",
            MANY,
            (_, i) ->
                with(
                    Map.of("x_retained_revision", i, "_retained_ttl", 600),
                    "acknowledge",
                    "retain",
                    "x_retained_stored")),
        requests(
            "removals",
            RawSocket.PUBLISH,
            "app.",
            MANY,
            (_, i) ->
                with(
                    Map.of("x_retained_revision", i),
                    "acknowledge",
                    "retain",
                    "x_retained_remove")),
        requests(
            "relayed events",
            RawSocket.PUBLISH,
            "app.",
            1,
            (large, i) ->
                with(
                    Map.of("x_mqtt", large.structure(i), "x_via", List.of(i), "x_mirror", i),
                    "acknowledge",
                    "retain")),
        Scene.load(
            "options of resumption", "x_resume_token x_resume_received", OptionLoads::resume));
  }

  private static Map<String, ?> with(Map<String, ?> values, String... flags) {
    Map<String, Object> options = new HashMap<>(values);
    List.of(flags).forEach(flag -> options.put(flag, true));
    return options;
  }

  /** Each repetition is a new session, which sends requests for distinct URIs. */
  private static Load requests(
      String name,
      long type,
      String prefix,
      int count,
      BiFunction<LargeFields, Integer, Map<String, ?>> options) {
    List<String> custom =
        options.apply(new LargeFields(1), 1).keySet().stream()
            .filter(key -> key.matches("x?_.*"))
            .toList();
    return Scene.load(
        "options of " + name,
        String.join(" ", custom),
        (scene, number) -> {
          User user = scene.join(Tenant.READER);
          int last = number * count;
          for (int i = last - count + 1; i <= last; i++) {
            Map<String, ?> chosen = options.apply(scene.large, i);
            boolean hasValue =
                type == RawSocket.PUBLISH && !chosen.containsKey("x_retained_remove");
            Object[] payload = hasValue ? new Object[] {List.of(i)} : new Object[0];
            if (i < last || type == User.CALL) {
              user.send(type, chosen, prefix + i, payload);
            } else {
              user.request(type, chosen, prefix + i, payload);
            }
          }
          user.ping();
        });
  }

  /** A session resumes, and does not acknowledge the event that it has missed. */
  private static void resume(Scene scene, int number) throws IOException {
    String topic = "app.n" + number;
    User first = scene.connect().join(Tenant.READER, null, with(Map.of(), "x_resumable"));
    first.request(RawSocket.SUBSCRIBE, Map.of(), topic);
    first.disconnect();
    scene
        .user()
        .request(
            RawSocket.PUBLISH,
            Map.of("acknowledge", true),
            topic,
            List.of(scene.large.text().repeat(2)));
    User second =
        scene
            .connect()
            .join(
                Tenant.READER,
                null,
                with(
                    Map.of(
                        "x_resume_token",
                        first.welcome().get("x_resume_token"),
                        "x_resume_received",
                        1),
                    "x_resumable"));
    Load.require(second.id().equals(first.id()), second.welcome());
  }
}
