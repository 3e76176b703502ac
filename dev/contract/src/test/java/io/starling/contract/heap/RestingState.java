package io.starling.contract.heap;

import static io.starling.contract.heap.RestingClient.DATA;
import static io.starling.contract.heap.RestingClient.END_HEADERS;
import static io.starling.contract.heap.RestingClient.END_STREAM;
import static io.starling.contract.heap.RestingClient.HEADERS;
import static io.starling.contract.heap.RestingClient.compressedFrame;
import static io.starling.contract.heap.RestingClient.http2Frame;
import static io.starling.contract.heap.RestingClient.http2Headers;
import static io.starling.contract.heap.RestingClient.number;
import static io.starling.contract.heap.RestingClient.webSocketFrame;

import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A state in which a connection can rest, as {@code docs/internals/connection-memory.md} lists it.
 *
 * @param listeners the types of listeners that have this state
 * @param needsTls whether only encrypted connections have it
 */
record RestingState(String name, List<String> listeners, boolean needsTls, Approach approach) {

  static final String REALM = "bystander";

  /** The node stops reading a session of this realm after its first messages. */
  static final String SLOW_REALM = "slow";

  private static final String HTTP = "http admin-http";
  private static final String RAW = "raw-tcp raw-unix";
  private static final String TCP = HTTP + " raw-tcp mqtt";

  private static final String HELLO = "[1,\"%s\",{\"roles\":{\"publisher\":{}}}]".formatted(REALM);
  private static final String HELLO_WITH_PASSWORD =
      "[1,\"starling.master\",{\"roles\":{\"caller\":{}},\"authid\":\"bootstrap\",\"authmethods\":[\"wampcra\"]}]";
  private static final String WELCOME = "[2,";
  private static final String CONNECT = "\20\14\0\4MQTT\4\2\0\0\0\0";
  private static final String CONNACK = "\40\2\0\0";
  private static final String DEFLATE =
      "Sec-WebSocket-Extensions: permessage-deflate; client_max_window_bits\r\n";
  private static final String BROWSER = "User-Agent: Mozilla/5.0\r\nOrigin: http://localhost\r\n";
  private static final String MANY_HEADERS = "a:b\r\n".repeat(3000);
  private static final String FILLER = "x".repeat(16_000);
  private static final String GET =
      http2Headers(":method GET", ":scheme http", ":authority localhost", ":path /missing");

  /** Takes a new connection into a state. */
  @FunctionalInterface
  interface Approach {
    void enter(RestingClient client) throws IOException;
  }

  boolean isIdleSession() {
    return name.contains("session") && !name.startsWith("paused");
  }

  static List<RestingState> all() {
    return Stream.of(beforeAnyProtocol(), ofHttp(), ofHttp2(), ofWebSockets(), ofOtherProtocols())
        .flatMap(List::stream)
        .toList();
  }

  private static RestingState state(String name, String listeners, Approach approach) {
    return new RestingState(
        name, List.of(listeners.split(" ", -1)), name.contains("TLS"), approach);
  }

  private static List<RestingState> beforeAnyProtocol() {
    String record = "\26\3\1" + number(FILLER.length(), 2);
    return List.of(
        state("silent", TCP + " raw-unix", _ -> {}),
        state(
            "unfinished PROXY header",
            TCP,
            it -> it.sendRaw("\r\n\r\n\0\r\nQUIT\n\41\21" + number(60_000, 2) + FILLER.repeat(3))),
        state(
            "unfinished TLS ClientHello",
            TCP,
            it ->
                it.sendRaw(
                    record + "\1" + number(32_500, 3) + FILLER.substring(4) + record + FILLER)),
        state("answered TLS ClientHello", TCP, RestingClient::sendClientHello),
        state(
            "unfinished TLS record",
            TCP,
            it -> it.open().sendRaw("\27\3\3" + number(16_100, 2) + FILLER)));
  }

  private static List<RestingState> ofHttp() {
    return List.of(
        state("unfinished request line", HTTP, it -> it.open().send("GET /" + "x".repeat(8000))),
        state(
            "unfinished headers", HTTP, it -> it.open().send("GET / HTTP/1.1\r\n" + MANY_HEADERS)),
        state(
            "unfinished body",
            HTTP,
            it ->
                it.open()
                    .send(
                        "POST / HTTP/1.1\r\nContent-Length: 20000\r\n"
                            + MANY_HEADERS
                            + "\r\n"
                            + FILLER)),
        state("between requests", HTTP, it -> it.open().request("GET", "/missing", "").expect("}")),
        state(
            "unread responses",
            HTTP,
            it -> it.open().send("HEAD /missing HTTP/1.1\r\n\r\n".repeat(30_000))),
        state("long-poll before HELLO", "http", it -> openTransport(it, "longpoll", "wamp.2.json")),
        state(
            "long-poll session",
            "http",
            it -> {
              String receive = join(it, openTransport(it, "longpoll", "wamp.2.json"));
              it.request("POST", receive, "").expect(WELCOME).request("POST", receive, "");
            }),
        state(
            "event stream session",
            "http",
            it ->
                it.request("GET", join(it, openTransport(it, "sse", "wamp.2.json.sse")), "")
                    .expect(WELCOME)));
  }

  private static String openTransport(RestingClient client, String kind, String protocol)
      throws IOException {
    String base = "/wamp/" + kind + "/";
    client.open().request("POST", base + "open", "{\"protocols\":[\"" + protocol + "\"]}");
    return base + client.expect("\"transport\":\"").readUntil("\"");
  }

  /** Returns the path at which the session receives. */
  private static String join(RestingClient client, String transport) throws IOException {
    client.request("POST", transport + "/send", HELLO).expect("\r\n\r\n");
    return transport + "/receive";
  }

  private static List<RestingState> ofHttp2() {
    String manyHeaders = GET + http2Headers("a b").repeat(400);
    return List.of(
        state("HTTP/2 without streams", HTTP, it -> it.openHttp2(0)),
        state(
            "unfinished HTTP/2 headers",
            HTTP,
            it -> it.openHttp2(0).send(http2Frame(HEADERS, 0, 1, FILLER))),
        state(
            "unfinished HTTP/2 requests",
            HTTP,
            it -> it.openHttp2(0).send(requests(10, END_HEADERS, manyHeaders))),
        state(
            "unread HTTP/2 responses",
            HTTP,
            it -> it.openHttp2(0).send(requests(100, END_HEADERS | END_STREAM, GET))),
        state("HTTP/2 WebSocket session", "http", it -> joinOnStream(it, HELLO)),
        state(
            "paused HTTP/2 WebSocket session",
            "http",
            it ->
                joinOnStream(it, HELLO.replace(REALM, SLOW_REALM))
                    .send(http2Frame(DATA, 0, 1, webSocketFrame(0x81, publish(1, FILLER))))
                    .send(http2Frame(DATA, 0, 1, webSocketFrame(0x81, publish(2, "x"))))
                    .expect("[17,1,")
                    .send(http2Frame(DATA, 0, 1, "x").repeat(2000))));
  }

  private static String requests(int count, int flags, String headers) {
    return IntStream.range(0, count)
        .mapToObj(i -> http2Frame(HEADERS, flags, 2 * i + 1, headers))
        .collect(Collectors.joining());
  }

  private static RestingClient joinOnStream(RestingClient client, String hello) throws IOException {
    String connect =
        http2Headers(
            ":method CONNECT",
            ":protocol websocket",
            ":scheme http",
            ":authority localhost",
            ":path /ws",
            "sec-websocket-version 13",
            "sec-websocket-protocol wamp.2.json");
    return client
        .openHttp2(65_535)
        .send(
            requests(1, END_HEADERS, connect) + http2Frame(DATA, 0, 1, webSocketFrame(0x81, hello)))
        .expect(WELCOME);
  }

  private static List<RestingState> ofWebSockets() {
    String large = compressedFrame(publish(1, FILLER.repeat(3)));
    return List.of(
        state("WebSocket before HELLO", HTTP, it -> upgrade(it, "")),
        state(
            "unfinished WebSocket message",
            HTTP,
            it -> upgrade(it, "").send(webSocketFrame(0x01, FILLER))),
        state(
            "challenged WebSocket",
            HTTP,
            it -> upgrade(it, "").send(webSocketFrame(0x81, HELLO_WITH_PASSWORD)).expect("[4,")),
        state("WebSocket session", "http", it -> joinOnWebSocket(it, "")),
        state(
            "browser session",
            "http",
            it -> joinOnWebSocket(it, BROWSER + DEFLATE).send(large).expect("[17,")),
        state(
            "session with an inflater",
            "http",
            it -> joinOnWebSocket(it, DEFLATE).send(large).expect("[17,")),
        state(
            "MQTT WebSocket session",
            "http",
            it ->
                it.openWebSocket("/mqtt", "mqtt", "")
                    .send(webSocketFrame(0x82, CONNECT))
                    .expect(CONNACK)));
  }

  private static String publish(int request, String text) {
    return "[16,%d,{\"acknowledge\":true},\"topic\",[\"%s\"]]".formatted(request, text);
  }

  private static RestingClient upgrade(RestingClient client, String headers) throws IOException {
    return client.openWebSocket("/ws", "wamp.2.json", headers);
  }

  private static RestingClient joinOnWebSocket(RestingClient client, String headers)
      throws IOException {
    return upgrade(client, headers).send(webSocketFrame(0x81, HELLO)).expect(WELCOME);
  }

  private static List<RestingState> ofOtherProtocols() {
    return List.of(
        state("raw socket before HELLO", RAW, RestingClient::openRawSocket),
        state(
            "unfinished raw socket message",
            RAW,
            it -> it.openRawSocket().send(number(20_000, 4) + FILLER)),
        state(
            "raw socket session",
            RAW,
            it -> it.openRawSocket().send(number(HELLO.length(), 4) + HELLO).expect(WELCOME)),
        state("unfinished MQTT packet", "mqtt", it -> it.open().send("\20\377\177" + FILLER)),
        state("MQTT session", "mqtt", it -> it.open().send(CONNECT).expect(CONNACK)));
  }
}
