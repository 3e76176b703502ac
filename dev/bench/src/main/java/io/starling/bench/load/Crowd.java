package io.starling.bench.load;

import io.starling.bench.load.SessionOptions.Login;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Users in presence rooms, spread over a cluster. A script controls several such processes through
 * their standard input. If the last node fails, its users log in at the others. The loss of any
 * other session ends the run.
 */
@Command(
    name = "crowd",
    description = {
      "Holds the users of --logins, with a topic each, in presence rooms of ten.",
      "Reads the commands join, broadcast, greet and status, and answers each with its counts."
    })
final class Crowd extends Scenario {

  private static final int ROOM_SIZE = 10;
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

  @Option(names = "--more-urls", split = ",", required = true, description = "The other nodes.")
  List<Endpoint> otherNodes = new ArrayList<>();

  @Option(names = "--pending", description = "Maximum number of concurrent logins.")
  int pendingMax = 128;

  private final List<Endpoint> nodes = new ArrayList<>();
  private final List<User> users = new ArrayList<>();
  private final Queue<User> offline = new ArrayDeque<>();
  private final Map<String, Integer> counts = new HashMap<>();
  private int pending;
  private int moves;
  private @Nullable String firstFailure;

  /** A room's users, and their true session ids. */
  @SuppressWarnings("ArrayRecordComponent") // Rooms are never compared.
  private record Room(List<String> users, long[] sessions) {}

  @Override
  void run(Driver driver, Result result) throws Exception {
    nodes.add(endpoint);
    nodes.addAll(otherNodes);
    require(pendingMax > 0, "--pending must be positive");
    require(
        serializer == Serializer.JSON
            && nodes.stream().allMatch(node -> node.protocol() == Endpoint.Protocol.WEBSOCKET),
        "a crowd needs WebSockets and JSON");
    createUsers(driver);
    var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
    for (String line = input.readLine(); line != null; line = input.readLine()) {
      driver.run(action(line));
      command.commandLine().getOut().println(driver.get(this::status).toJson());
    }
  }

  private void createUsers(Driver driver) {
    List<Login> logins = sessionOptions.logins();
    require(
        !logins.isEmpty() && logins.size() % ROOM_SIZE == 0,
        "--logins must have " + ROOM_SIZE + " users for each room");
    WampMessages messages = new WampMessages(serializer, new Workload(0, 0), sessionOptions);
    for (int first = 0; first < logins.size(); first += ROOM_SIZE) {
      List<Login> ofRoom = logins.subList(first, first + ROOM_SIZE);
      Room room = new Room(ofRoom.stream().map(Login::user).toList(), new long[ROOM_SIZE]);
      ofRoom.forEach(login -> users.add(new User(driver, messages, login, room)));
    }
  }

  private Runnable action(String name) {
    return switch (name) {
      case "join" -> () -> users.forEach(this::enqueue);
      case "broadcast" -> () -> users.getFirst().publish(CrowdSession.COMMON_TOPIC, "broadcasts");
      case "greet" -> () -> users.forEach(User::greetNextRoommate);
      case "status" -> () -> {};
      default -> throw new IllegalArgumentException("unknown command: " + name);
    };
  }

  private Result status() throws IOException {
    if (firstFailure != null) {
      throw new IOException(firstFailure);
    }
    Result status = new Result();
    counts.forEach(status::put);
    status.put("waiting", offline.size() + pending);
    status.put("in_sync", pending > 0 ? 0 : users.stream().filter(User::isInSync).count());
    status.put("aware_of_failure", users.stream().filter(User::isAwareOfFailure).count());
    return status;
  }

  private void count(String name) {
    counts.merge(name, 1, Integer::sum);
  }

  private void enqueue(User user) {
    offline.add(user);
    connectNext();
  }

  private void connectNext() {
    if (pending < pendingMax && !offline.isEmpty()) {
      pending++;
      offline.remove().connect();
    }
  }

  private final class User implements Client.Listener {
    private final Driver driver;
    private final WampMessages messages;
    private final Login login;
    private final Room room;
    private final int seat;
    private @Nullable CrowdSession session;
    private Endpoint node = nodes.get(users.size() % nodes.size());
    private boolean hasMoved;

    User(Driver driver, WampMessages messages, Login login, Room room) {
      this.driver = driver;
      this.messages = messages;
      this.login = login;
      this.room = room;
      this.seat = room.users.indexOf(login.user());
    }

    void connect() {
      Framing framing = WebSocketFraming.forWamp(node, serializer);
      Target target =
          new Target(
              node,
              (loop, channel) ->
                  new CrowdSession(
                      loop, channel, framing, messages, login, room.users, Crowd.this::count));
      var _ =
          driver
              .connect(target)
              .thenCompose(client -> enter((CrowdSession) client))
              .whenComplete(
                  (_, failure) -> {
                    pending--;
                    if (failure == null) {
                      connectNext();
                    } else if (session == null && failure.getCause() instanceof IOException) {
                      count("retries"); // A busy node closes the connection of a login.
                      driver.schedule(RETRY_NANOS, () -> enqueue(this));
                    } else {
                      callFailed(failure.toString());
                    }
                  });
    }

    private CompletableFuture<Void> enter(CrowdSession opened) {
      session = opened;
      room.sessions[seat] = opened.joined().join();
      opened.listen(this);
      if (node.equals(otherNodes.getLast())) {
        count("on_last_node");
        opened.onFailure(_ -> move());
      } else {
        opened.onFailure(cause -> callFailed(cause.toString()));
      }
      return opened.enter();
    }

    private void move() {
      session = null;
      hasMoved = true;
      count("disconnects");
      node = nodes.get(moves++ % (nodes.size() - 1));
      enqueue(this);
    }

    @Override
    public void callFailed(String error) {
      firstFailure = Objects.requireNonNullElse(firstFailure, login.user() + ": " + error);
    }

    boolean isInSync() {
      return session != null && session.sees(room.sessions);
    }

    boolean isAwareOfFailure() {
      return hasMoved || (session != null && session.isWarned());
    }

    void greetNextRoommate() {
      publish(CrowdSession.topicOf(room.users.get((seat + 1) % ROOM_SIZE)), "greetings");
    }

    /** Publishes an event that its receivers count under a name. */
    void publish(String topic, String countName) {
      Objects.requireNonNull(session, "a user is offline").publishText(topic, countName);
    }
  }
}
