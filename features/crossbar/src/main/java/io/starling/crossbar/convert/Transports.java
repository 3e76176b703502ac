package io.starling.crossbar.convert;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Converts the transports of one router worker to listeners. */
final class Transports {

  private static final List<String> SERIALIZERS = List.of("json", "msgpack", "cbor");
  private static final Pattern ORIGIN =
      Pattern.compile("[a-z][a-z0-9+.-]*://(?:\\*\\.)?[a-z0-9._-]+(?::[0-9]{1,5})?");
  private static final String[] WEBSOCKET_TUNING =
      """
      external_port enable_hybi10 enable_rfc6455 open_handshake_timeout close_handshake_timeout
      enable_webstatus validate_utf8 mask_server_frames require_masked_client_frames apply_mask
      max_frame_size auto_fragment_size fail_by_drop echo_close_codereason tcp_nodelay
      auto_ping_interval auto_ping_timeout auto_ping_size auto_ping_restart_on_any_traffic
      enable_flash_policy flash_policy compression require_websocket_subprotocol
      show_server_version\
      """
          .split("\\s+", -1);

  private final ImportedNode node;
  private final List<ImportedRealm> realms;

  Transports(ImportedNode node, List<ImportedRealm> realms) {
    this.node = node;
    this.realms = realms;
  }

  void read(Section transport) {
    transport.skip("id", "debug");
    String type = transport.text("type");
    String listenerType =
        switch (type) {
          case "web", "websocket", "universal" -> "http";
          case "rawsocket" -> "raw-tcp";
          case "mqtt" -> "mqtt";
          default -> null;
        };
    if (listenerType == null) {
      transport.omit("a transport of type " + type, "Starling has no equivalent.");
      return;
    }
    ImportedListener listener = new Endpoints(node).open(transport, listenerType);
    if (listener == null) {
      return;
    }
    switch (type) {
      case "web" -> readWeb(listener, transport, Map.of());
      case "websocket" -> {
        listener.settings().with("extra-paths", List.of("*"));
        readSessions(listener, Map.of("/ws", transport), null);
      }
      case "universal" -> readUniversal(listener, transport);
      case "rawsocket" -> readRawSocket(listener, transport);
      default -> readMqtt(listener, transport.section("options"));
    }
  }

  private void readRawSocket(ImportedListener listener, Section transport) {
    node.readMessageSize(transport.section("options"));
    setSerializers(listener, List.of(transport));
    new Logins(node, realms, listener, null).read(transport);
  }

  private void readMqtt(ImportedListener listener, Section options) {
    String realm = Realms.uri(options, "realm");
    listener.settings().with("realm", realm);
    options.skip("role"); // It is only the role that a client asks for.
    options.omit(
        "payload_mapping",
        "Crossbar.io's conversion of MQTT payloads",
        "Starling converts each payload by its content. Check that your WAMP clients accept the"
            + " payloads that docs/mqtt.md describes.");
    List<ImportedRealm> joined = realms.stream().filter(it -> it.name().equals(realm)).toList();
    new Logins(node, joined, listener, null).read(options);
  }

  private void readUniversal(ImportedListener listener, Section transport) {
    for (String protocol : List.of("rawsocket", "mqtt")) {
      if (transport.has(protocol)) {
        transport.omit(
            protocol,
            protocol + " on the same port as HTTP",
            "If clients use it, move it to a transport with its own port, and import again.");
      }
    }
    Map<String, Section> webSockets = new LinkedHashMap<>();
    Section paths = transport.section("websocket");
    for (String name : paths.keys()) {
      webSockets.put(WebServices.path("", paths, name), paths.section(name));
    }
    readWeb(listener, transport.section("web"), webSockets);
  }

  private void readWeb(
      ImportedListener listener, Section web, Map<String, Section> moreWebSockets) {
    web.skip("type");
    Section options = web.section("options");
    options.ignoreTuning("access_log", "display_tracebacks", "client_timeout", "hsts_max_age");
    if (options.flag("hsts", false)) {
      options.omit("hsts", "the header Strict-Transport-Security", "Set it in a reverse proxy.");
    }
    WebServices services = new WebServices(node, realms, listener);
    services.read(web.section("paths"));
    Map<String, Section> webSockets = new LinkedHashMap<>(services.webSockets());
    webSockets.putAll(moreWebSockets);
    List<String> paths = List.copyOf(webSockets.keySet());
    if (!paths.isEmpty()) {
      listener
          .settings()
          .with("path", paths.getFirst())
          .withAny("extra-paths", paths.subList(1, paths.size()));
    }
    readSessions(listener, webSockets, services.longPoll());
  }

  /** Converts the paths of an HTTP listener at which clients open sessions. */
  private void readSessions(
      ImportedListener listener,
      Map<String, Section> webSockets,
      Map.@Nullable Entry<String, Section> longPoll) {
    Map<String, Section> all = new LinkedHashMap<>(webSockets);
    for (Section webSocket : webSockets.values()) {
      webSocket.skip("id", "type", "url", "debug");
      webSocket.section("options").ignoreTuning(WEBSOCKET_TUNING);
      node.readMessageSize(webSocket.section("options"));
    }
    restrictOrigins(webSockets.values(), listener);
    setSerializers(listener, List.copyOf(webSockets.values()));
    Mapping polling = Mapping.of("enabled", false);
    if (longPoll != null) {
      polling = Mapping.of("path", longPoll.getKey());
      all.put(longPoll.getKey(), longPoll.getValue());
    }
    listener.settings().with("long-poll", polling).with("sse", Mapping.of("enabled", false));
    all.forEach(
        (path, service) ->
            new Logins(node, realms, listener, all.size() == 1 ? null : path).read(service));
  }

  private static void setSerializers(ImportedListener listener, List<Section> transports) {
    List<String> used = new ArrayList<>();
    for (Section transport : transports) {
      List<String> named =
          transport.has("serializers") ? transport.texts("serializers") : SERIALIZERS;
      used.addAll(named);
      List<String> unknown = named.stream().filter(it -> !SERIALIZERS.contains(it)).toList();
      if (!unknown.isEmpty() && unknown.size() == named.size()) {
        transport.omit(
            "serializers",
            "the serializers " + unknown,
            "Switch clients to json, msgpack or cbor.");
      } else if (!unknown.isEmpty()) {
        transport.note("Starling has the serializers json, msgpack and cbor, but not " + unknown);
      }
    }
    List<String> supported = SERIALIZERS.stream().filter(used::contains).toList();
    if (supported.size() < SERIALIZERS.size()) {
      listener.settings().withAny("serializers", supported);
    }
  }

  /** A listener has one list of origins, so it gets those that all of its paths allow. */
  private static void restrictOrigins(Collection<Section> webSockets, ImportedListener listener) {
    Map<Section, List<String>> restricted = new LinkedHashMap<>();
    for (Section webSocket : webSockets) {
      Section options = webSocket.section("options");
      List<String> origins = allowedOrigins(options, listener);
      if (origins != null) {
        restricted.put(options, origins);
      }
    }
    if (restricted.isEmpty()) {
      return;
    }
    List<String> common = new ArrayList<>(restricted.values().iterator().next());
    restricted.values().forEach(common::retainAll);
    listener.settings().with("origins", common);
    if (restricted.size() < webSockets.size()
        || !restricted.values().stream().allMatch(common::containsAll)) {
      restricted
          .keySet()
          .iterator()
          .next()
          .omit(
              "allowed_origins",
              "different origins for the paths of one transport",
              "The listener admits only the origins that all paths allow. To keep different"
                  + " origins, use one transport for each path.");
    }
  }

  /** Returns the origins that a WebSocket path allows, or null if it allows all. */
  private static @Nullable List<String> allowedOrigins(Section options, ImportedListener listener) {
    List<String> patterns =
        options.has("allowed_origins") ? options.texts("allowed_origins") : List.of("*");
    boolean allowsNull = options.flag("allow_null_origin", true);
    if (patterns.contains("*") && allowsNull) {
      return null;
    }
    List<String> origins = new ArrayList<>(allowsNull ? List.of("null") : List.of());
    for (String pattern : patterns) {
      // Crossbar.io compares origins with their ports, but browsers omit a default port.
      String origin =
          pattern
              .toLowerCase(Locale.ROOT)
              .replaceFirst("^(http://[^:]+):80$|^(https://[^:]+):443$", "$1$2");
      if (ORIGIN.matcher(origin).matches()) {
        origins.add(origin);
      } else {
        options.omit(
            "allowed_origins",
            "the origin pattern " + pattern,
            "List the pages in listeners."
                + listener.name()
                + ".origins, like https://*.example.com.");
      }
    }
    return origins;
  }
}
