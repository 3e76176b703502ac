package io.starling.agents.offer;

import io.starling.agents.rpc.RpcException;
import io.starling.agents.rpc.RpcMessage;
import io.starling.kit.schema.SchemaView;
import io.starling.router.port.CallOutcome;
import io.starling.wamp.message.Untyped;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** {@code prompts/...}: procedures that a user may begin a conversation with. */
final class Prompts {

  private static final int COMPLETIONS_MAX = 100;

  private final Caller caller;
  private final Checks checks;

  Prompts(Caller caller, Checks checks) {
    this.caller = caller;
    this.checks = checks;
  }

  /** Returns a prompt's entry in {@code prompts/list}. */
  static Map<String, Object> told(String name, Offer offer) {
    Map<String, Object> told = new LinkedHashMap<>();
    told.put("name", name);
    if (!offer.description.title().isEmpty()) {
      told.put("title", offer.description.title());
    }
    told.put("description", offer.purpose());
    List<Object> arguments = new ArrayList<>();
    SchemaView schema = SchemaView.of(offer.description.arguments());
    Set<String> required = schema.required();
    schema
        .properties()
        .forEach(
            (argument, each) -> {
              Map<String, Object> one = new LinkedHashMap<>();
              one.put("name", argument);
              if (each.get("description") instanceof String text) {
                one.put("description", text);
              }
              one.put("required", required.contains(argument));
              arguments.add(one);
            });
    told.put("arguments", arguments);
    return told;
  }

  Map<String, ?> get(Offer prompt, Map<String, ?> params, Conversation agent) {
    Map<String, @Nullable Object> arguments =
        TextArguments.read(prompt, Untyped.dict(params.get("arguments")), agent.memory());
    List<String> faults = checks.run(agent.realm(), () -> prompt.argumentFaults(arguments));
    if (!faults.isEmpty()) {
      throw RpcException.invalid("the arguments are invalid: " + String.join("; ", faults));
    }
    if (prompt.description.speaksMcp()) {
      return Caller.resultOf(caller.converse(prompt, arguments, params, agent)).kwargs();
    }
    CallOutcome.Result result = Caller.resultOf(caller.call(prompt, arguments, agent));
    return Map.of(
        "description",
        prompt.purpose(),
        "messages",
        List.of(Map.of("role", "user", "content", Contents.block(Contents.value(result), prompt))));
  }

  /** Returns an argument's {@code enum} and {@code examples} values that match a typed prefix. */
  static Map<String, ?> complete(Offer offer, Map<String, ?> argument) {
    String name = RpcMessage.text(argument, "name");
    String begun = RpcMessage.text(argument, "value").toLowerCase(Locale.ROOT);
    SchemaView schema = SchemaView.of(offer.argumentSchema()).properties().get(name);
    List<String> fitting = new ArrayList<>();
    for (String key : new String[] {"enum", "examples"}) {
      if (schema != null && schema.get(key) instanceof List<?> values) {
        values.stream()
            .map(String::valueOf)
            .filter(value -> value.toLowerCase(Locale.ROOT).startsWith(begun))
            .forEach(fitting::add);
      }
    }
    List<String> told = fitting.subList(0, Math.min(COMPLETIONS_MAX, fitting.size()));
    return Map.of(
        "completion",
        Map.of("values", told, "total", fitting.size(), "hasMore", told.size() < fitting.size()));
  }
}
