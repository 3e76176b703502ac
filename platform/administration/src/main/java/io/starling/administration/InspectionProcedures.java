package io.starling.administration;

import static io.starling.administration.AdminProcedure.ofRealm;
import static io.starling.administration.Argument.flag;
import static io.starling.administration.Argument.number;
import static io.starling.administration.Argument.text;

import io.starling.router.memory.ValueSize;
import io.starling.router.port.CallOutcome;
import io.starling.wamp.uri.Uri;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The procedures that show one session in detail, a procedure's description, and read or delete
 * retained events.
 *
 * @param node the name of this node
 */
public record InspectionProcedures(MetaApi meta, String node) {

  private static final int RETAINED_PER_PAGE = 100;

  /** A list omits larger payloads, so that one of them does not hide the other topics. */
  private static final long LISTED_PAYLOAD_MAX = 16 << 10;

  private static final String INSPECTION_SHAPE =
      """
      Inspection {
        node: string, listener: string, joined_at: integer, queued_bytes: integer,
        registration_count: integer, subscription_count: integer,
        registrations: SessionRoute {id: integer, uri: string, match: string}[],
        subscriptions: SessionRoute[]
      }
      """;

  private static final String DESCRIPTION_SHAPE =
      "Description {description?: any, arguments?: {*: any}, positional?: string[], *: any}";

  /** Returns their declarations. */
  public List<AdminProcedure> all() {
    return List.of(
        ofRealm("session.inspect", this::inspect, number("id"))
            .returns(INSPECTION_SHAPE)
            .at("GET /realms/{realm}/sessions/{id}/inspection"),
        ofRealm("registration.describe", this::describe, text("procedure"))
            .returns(DESCRIPTION_SHAPE),
        ofRealm("retained.read", this::readRetained)
            .returns("RetainedEvent {topic: string, publication?: integer, ...Payload}[]")
            .keywords(text("topic"), text("match"), number("limit"), text("after"), text("search"))
            .showsPayloads()
            .audited("retained.read")
            .at("GET /realms/{realm}/retained"),
        ofRealm("retained.delete", this::deleteRetained)
            .returns("{deleted: integer}")
            .keywords(text("topic"), text("match"), flag("reset_revisions"))
            .tells("retained.deleted")
            .at("DELETE /realms/{realm}/retained"));
  }

  private Object inspect(AdminCall call) {
    if (!(call.value(0) instanceof Long id)) {
      throw AdminException.invalid("id: expected an integer");
    }
    Map<String, @Nullable Object> view = new TreeMap<>(Map.of("node", node));
    if (ask(call, "starling.nodes.session", id) instanceof Map<?, ?> found) {
      found.forEach((key, value) -> view.put(String.valueOf(key), value));
    }
    return view;
  }

  private Object describe(AdminCall call) {
    return call(call, "starling.procedure.describe", call.text(0))
                instanceof CallOutcome.Result result
            && result.args().getFirst() instanceof Map<?, ?> found
            && found.get("description") instanceof Map<?, ?> description
        ? description
        : Map.of();
  }

  private Object readRetained(AdminCall call) {
    String topic = Objects.requireNonNullElse(call.textKeyword("topic"), "");
    call.about(topic);
    String match =
        Objects.requireNonNullElse(call.textKeyword("match"), topic.isEmpty() ? "prefix" : "exact");
    List<?> topics =
        (List<?>)
            Objects.requireNonNull(
                ask(call, "starling.retained.list", topic, Map.of("match", match)));
    long payloadMax = match.equals("exact") ? Long.MAX_VALUE : LISTED_PAYLOAD_MAX;
    List<Map<String, String>> page =
        Pages.of(
            call,
            topics.stream().map(String::valueOf),
            name -> name,
            name -> Map.of("topic", name));
    if (page.size() > RETAINED_PER_PAGE) {
      call.continuesAfter(page.get(RETAINED_PER_PAGE - 1).get("topic"));
    }
    return page.stream()
        .limit(RETAINED_PER_PAGE)
        .map(row -> retained(call, Objects.requireNonNull(row.get("topic")), payloadMax))
        .toList();
  }

  /** The topic has no default, so that a forgotten argument cannot delete everything. */
  private Object deleteRetained(AdminCall call) {
    String topic = call.textKeyword("topic");
    if (topic == null) {
      throw AdminException.invalid("topic: expected a topic, or a pattern together with match");
    }
    call.about(topic);
    String match = Objects.requireNonNullElse(call.textKeyword("match"), "exact");
    Object topics =
        ask(
            call,
            "starling.retained.clear",
            topic,
            Map.of("match", match, "reset_revisions", call.flagKeyword("reset_revisions")));
    return Map.of("deleted", Objects.requireNonNull(topics));
  }

  private Map<?, ?> retained(AdminCall call, String topic, long payloadMax) {
    CallOutcome outcome = call(call, "starling.topic.get", topic);
    if (outcome instanceof CallOutcome.Failure failure) {
      return omitted(topic, failure.text());
    }
    if (outcome.args().isEmpty() || !(outcome.args().getFirst() instanceof Map<?, ?> event)) {
      return omitted(
          topic,
          "the event has a passthru payload, is addressed to specific receivers, or"
              + " has expired");
    }
    return ValueSize.of(event) > payloadMax
        ? omitted(topic, "the payload is too large for a list; read this topic alone")
        : event;
  }

  private static Map<String, String> omitted(String topic, String reason) {
    Map<String, String> row = new LinkedHashMap<>();
    row.put("topic", topic);
    row.put("omitted", reason);
    return row;
  }

  private @Nullable Object ask(AdminCall call, String procedure, Object... args) {
    return switch (call(call, procedure, args)) {
      case CallOutcome.Result result -> result.args().getFirst();
      case CallOutcome.Failure failure -> throw AdminException.of(failure);
    };
  }

  private CallOutcome call(AdminCall call, String procedure, Object... args) {
    return meta.call(call.realm().uri(), Uri.of(procedure), List.of(args), Map.of());
  }
}
