package io.starling.agents.offer;

import io.starling.agents.rpc.RpcMessage;
import io.starling.kit.description.Description;
import io.starling.kit.description.Kind;
import io.starling.router.port.CallOutcome;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Untyped;
import io.starling.wamp.uri.Uri;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** {@code resources/...}: topics with their last event, and procedures that answer with content. */
final class Resources {

  private static final Uri LAST_EVENT = Uri.of("starling.topic.get");
  private static final Pattern VARIABLE = Pattern.compile("\\{(\\w+)}");

  /** The offer that a URI resolves to, and the values of its template variables. */
  record Found(Offer offer, Map<String, String> variables) {}

  private final Caller caller;

  Resources(Caller caller) {
    this.caller = caller;
  }

  static boolean isTemplate(Offer offer) {
    String uri = offer.description.uri();
    return uri != null && VARIABLE.matcher(uri).find();
  }

  /** Returns the list entry of a resource or template. */
  static Map<String, Object> told(String uri, Offer offer) {
    Map<String, Object> told = new LinkedHashMap<>();
    told.put(isTemplate(offer) ? "uriTemplate" : "uri", uri);
    String name = offer.description.name();
    told.put("name", name == null ? offer.uri.text() : name);
    if (!offer.description.title().isEmpty()) {
      told.put("title", offer.description.title());
    }
    told.put("description", offer.purpose());
    String mediaType = offer.description.mediaType();
    if (mediaType != null) {
      told.put("mimeType", mediaType);
    } else if (offer.isTopic) {
      told.put("mimeType", "application/json");
    }
    return told;
  }

  /**
   * Resolves a resource URI, or returns null. A URI that matches templates of several services
   * resolves to none, unless an administrator has chosen one. Appending {@code #} and a procedure's
   * URI selects that procedure.
   */
  static @Nullable Found find(Catalog catalog, String uri) {
    Offer exact = catalog.find(Kind.RESOURCE, uri);
    if (exact != null && (exact.isTopic || catalog.isChosen(exact))) {
      return new Found(exact, Map.of());
    }
    Found found = exact == null ? null : new Found(exact, Map.of());
    boolean isContested = false;
    for (Map.Entry<String, Offer> template : catalog.templates().entrySet()) {
      Offer offer = template.getValue();
      Map<String, String> variables = variables(template.getKey(), uri);
      if (variables != null && catalog.isChosen(offer)) {
        return new Found(offer, variables);
      }
      if (variables != null) {
        isContested |= found != null && !Naming.areNeighbours(found.offer, offer);
        found = found == null ? new Found(offer, variables) : found;
      } else if (uri.endsWith("#" + offer.uri)) {
        variables = variables(Naming.exact(template.getKey(), offer), uri);
        if (variables != null) {
          return new Found(offer, variables);
        }
      }
    }
    return isContested ? null : found;
  }

  /**
   * Matches a URI against a template, and returns the variables, or null on a mismatch. Variables
   * are greedy from left to right, but contain no slash and no {@code #}, which precedes the
   * procedure. Matching takes one backward pass, because agents control the URI's length.
   */
  static @Nullable Map<String, String> variables(String template, String uri) {
    Matcher variable = VARIABLE.matcher(template);
    List<String> names = new ArrayList<>();
    List<String> between = new ArrayList<>();
    int end = 0;
    while (variable.find()) {
      names.add(variable.group(1));
      between.add(template.substring(end, variable.start()));
      end = variable.end();
    }
    String last = template.substring(end);
    int begin = between.getFirst().length();
    int stop = uri.length() - last.length();
    if (stop <= begin || !uri.startsWith(between.getFirst()) || !uri.endsWith(last)) {
      return null;
    }
    LinkedHashMap<String, String> variables = new LinkedHashMap<>();
    for (int i = names.size() - 1; i >= 0; i--) {
      String before = between.get(i);
      int start = i == 0 ? 0 : uri.lastIndexOf(before, stop - 1 - before.length());
      if (i > 0 && start <= begin) {
        return null;
      }
      String value = uri.substring(start + before.length(), stop);
      if (value.indexOf('/') >= 0 || value.indexOf('#') >= 0) {
        return null;
      }
      variables.putFirst(names.get(i), value);
      stop = start;
    }
    try {
      variables.replaceAll(
          (_, value) -> URLDecoder.decode(value.replace("+", "%2B"), StandardCharsets.UTF_8));
    } catch (IllegalArgumentException malformed) {
      return null;
    }
    return variables;
  }

  Map<String, ?> read(Found found, Map<String, ?> params, Conversation agent) {
    Offer offer = found.offer;
    String uri = RpcMessage.text(params, "uri");
    if (offer.isTopic) {
      return contents(Contents.resource(lastEvent(offer, agent), offer, uri));
    }
    Map<String, ?> arguments = TextArguments.read(offer, found.variables, agent.memory());
    if (offer.description.speaksMcp()) {
      return Caller.resultOf(caller.converse(offer, arguments, params, agent)).kwargs();
    }
    CallOutcome.Result result = Caller.resultOf(caller.call(offer, arguments, agent));
    return contents(Contents.resource(Contents.value(result), offer, uri));
  }

  private static @Nullable Object lastEvent(Offer topic, Conversation agent) {
    CallOutcome.Result result =
        Caller.resultOf(
            agent
                .session()
                .call(LAST_EVENT, Payload.of(topic.uri.text()), CallOptions.DEFAULT)
                .join());
    return result.args().getFirst() instanceof Map<?, ?> event
            && event.get("args") instanceof List<?> args
        ? Description.value(args, Untyped.dict(event.get("kwargs")))
        : null;
  }

  private static Map<String, ?> contents(Map<String, ?> content) {
    return Map.of("contents", List.of(content));
  }
}
