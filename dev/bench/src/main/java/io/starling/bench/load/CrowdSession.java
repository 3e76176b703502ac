package io.starling.bench.load;

import io.netty.channel.Channel;
import io.starling.bench.load.SessionOptions.Login;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** A user of a {@link Crowd}, with their view of their presence room. It needs JSON. */
final class CrowdSession extends WampSession {

  static final String COMMON_TOPIC = "bench.all";
  private static final Map<String, Object> STATE = Map.of("name", "Ada Lovelace");
  private static final long ABSENT = 0;
  private static final long SEVERAL_SESSIONS = -1;

  private final String user;
  private final List<String> roommates;
  private final Consumer<String> texts;

  /** The session id of each roommate. */
  private final long[] view;

  private final List<Map<?, ?>> batchesBeforeSnapshot = new ArrayList<>();
  private int gapNotices;
  private long snapshotRequest;
  private long snapshotVersion = -1;

  CrowdSession(
      Loop loop,
      Channel channel,
      Framing framing,
      WampMessages messages,
      Login login,
      List<String> roommates,
      Consumer<String> texts) {
    super(loop, channel, framing, messages, login);
    this.user = login.user();
    this.roommates = roommates;
    this.texts = texts;
    this.view = new long[roommates.size()];
  }

  static String topicOf(String user) {
    return "bench.user." + user;
  }

  /** Subscribes to the user's topic and the common topic, and watches and joins the room. */
  CompletableFuture<Void> enter() {
    String room = "bench.room." + roommates.getFirst();
    var own = replyTo(request(messages.subscribeTo(topicOf(user))));
    var common = replyTo(request(messages.subscribeTo(COMMON_TOPIC)));
    var watching =
        replyTo(
            request(
                codec.template(
                    MessageType.SUBSCRIBE, WampMessages.NONE, "starling.presence.room." + room)));
    snapshotRequest = callPresence("get", room);
    return CompletableFuture.allOf(
        own,
        common,
        watching,
        replyTo(snapshotRequest),
        replyTo(callPresence("join", room, STATE)));
  }

  private long callPresence(String procedure, Object... arguments) {
    return request(
        codec.template(
            MessageType.CALL,
            WampMessages.NONE,
            "starling.presence." + procedure,
            List.of(arguments)));
  }

  void publishText(String topic, String text) {
    request(codec.template(MessageType.PUBLISH, Map.of("exclude_me", false), topic, List.of(text)));
  }

  /** Returns whether the node has reported possible gaps in both of the user's topics. */
  boolean isWarned() {
    return gapNotices >= 2;
  }

  /** Returns whether the view lists exactly these sessions, in the order of the roommates. */
  boolean sees(long[] sessions) {
    return Arrays.equals(view, sessions);
  }

  @Override
  void readResult(long request) {
    if (request == snapshotRequest) {
      codec.skip(); // details
      codec.enterList();
      var snapshot = (Map<?, ?>) ((JsonCodec) codec).readValue();
      snapshotVersion = number(snapshot, "version");
      list(snapshot, "users").forEach(this::put);
      batchesBeforeSnapshot.forEach(this::apply);
      batchesBeforeSnapshot.clear();
    }
    super.readResult(request);
  }

  @Override
  void readEvent() {
    int details = codec.position;
    codec.skip();
    if (Bytes.text(codec.bytes, details, codec.position).contains("x_gap")) {
      gapNotices++;
      return;
    }
    codec.enterList();
    switch (((JsonCodec) codec).readValue()) {
      case Map<?, ?> batch when snapshotVersion < 0 -> batchesBeforeSnapshot.add(batch);
      case Map<?, ?> batch -> apply(batch);
      case Object text -> texts.accept((String) text);
    }
  }

  private void apply(Map<?, ?> batch) {
    if (number(batch, "version") > snapshotVersion) {
      list(batch, "joined").forEach(this::put);
      list(batch, "updated").forEach(this::put);
      list(batch, "left").forEach(name -> view[roommates.indexOf(name)] = ABSENT);
    }
  }

  private void put(Object entry) {
    List<?> sessions = list(entry, "sessions");
    view[roommates.indexOf(field(entry, "user"))] =
        sessions.size() == 1 ? number(sessions.getFirst(), "session") : SEVERAL_SESSIONS;
  }

  private static List<?> list(Object map, String key) {
    return (List<?>) field(map, key);
  }

  private static long number(Object map, String key) {
    return (Long) field(map, key);
  }

  private static Object field(Object map, String key) {
    return Objects.requireNonNull(((Map<?, ?>) map).get(key), key);
  }
}
