package io.starling.bench.load;

import io.starling.bench.load.SessionOptions.Login;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Very many subscribers of one node, with a hundred WebSockets on each HTTP/2 connection. A script
 * controls it through its standard input, and publishes the broadcasts, whose only argument counts
 * from 1. A refusal, a lost session, and a missing or repeated broadcast each end the run.
 */
@Command(
    name = "audience",
    description = {
      "Holds sessions on HTTP/2 streams. Each subscribes to its own topic and to a common one.",
      "Reads the commands 'join SESSIONS' and 'receive BROADCASTS', and answers each when that"
          + " total is reached."
    })
@SuppressWarnings("NullAway.Init") // picocli and the start of the run set the fields.
final class Audience extends Scenario {

  /** Starling's default limit. */
  private static final int STREAMS_PER_SOCKET = 100;

  private static final int CONCURRENT_LOGINS = 4 * STREAMS_PER_SOCKET;
  private static final int COLD_LOGINS = 1_000;

  @Option(
      names = "--users",
      required = true,
      description = "Like --logins, with a line for each session, but read as needed.")
  Path userFile;

  private Driver driver;
  private WampMessages messages;
  private Iterator<String> logins;
  private long wanted;
  private long sessions;
  private long subscriptions;
  private long deliveries;
  private @Nullable Throwable failure;

  @Override
  void run(Driver driver, Result result) throws Exception {
    require(
        serializer == Serializer.JSON
            && endpoint.protocol() == Endpoint.Protocol.WEBSOCKET
            && !endpoint.tls(),
        "an audience needs JSON and WebSockets without TLS");
    this.driver = driver;
    messages = new WampMessages(serializer, new Workload(0, 0), sessionOptions);
    var input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.US_ASCII));
    try (Stream<String> lines = Files.lines(userFile)) {
      logins = lines.iterator();
      for (String line = input.readLine(); line != null; line = input.readLine()) {
        String[] words = line.split(" ", 2);
        execute(words[0], Long.parseLong(words[1]));
        command.commandLine().getOut().println("done");
      }
    }
  }

  private void execute(String name, long total) throws Exception {
    switch (name) {
      case "join" -> {
        require(total % STREAMS_PER_SOCKET == 0, "sessions join in hundreds");
        driver.run(
            () -> {
              wanted = total;
              connectMore();
            });
        await("subscriptions", () -> subscriptions, 2 * total);
      }
      case "receive" -> await("deliveries", () -> deliveries, total * wanted);
      default -> throw new IllegalArgumentException("unknown command: " + name);
    }
  }

  /** Waits for a count, as long as it keeps growing. */
  private void await(String what, LongSupplier count, long goal) throws Exception {
    for (long seen = driver.get(count::getAsLong); seen < goal; ) {
      long before = seen;
      boolean grows = driver.eventually(() -> failure != null || count.getAsLong() > before);
      Throwable cause = driver.get(() -> failure);
      if (cause != null || !grows) {
        throw new IOException(
            seen + " of " + goal + " " + what + ": " + Objects.toString(cause, "timeout"), cause);
      }
      sleep(0.01);
      seen = driver.get(count::getAsLong);
    }
  }

  private void connectMore() {
    // A cold node on a busy machine would exceed its timeout for logins.
    int concurrent = sessions < COLD_LOGINS ? 1 : CONCURRENT_LOGINS;
    while (sessions < wanted && sessions - subscriptions / 2 < concurrent) {
      List<AudienceMember> streams =
          Stream.generate(() -> new AudienceMember(sessions++, Login.parse(logins.next())))
              .limit(STREAMS_PER_SOCKET)
              .toList();
      driver.connect(
          endpoint,
          (loop, channel) -> new Http2Socket(loop, channel, endpoint, streams, this::fail),
          this::fail);
    }
  }

  private void fail(Throwable cause) {
    failure = Objects.requireNonNullElse(failure, cause);
  }

  private final class AudienceMember extends Http2Socket.Stream {

    private final long number;

    /** Dropped after the login, because a million tokens would fill the heap. */
    private @Nullable Login login;

    private int broadcasts;

    AudienceMember(long number, Login login) {
      this.number = number;
      this.login = login;
    }

    @Override
    void opened(Http2Socket socket) {
      socket.reply(messages.hello(login));
    }

    @Override
    void message(Http2Socket socket, byte[] bytes, int from, int to) {
      Codec codec = messages.codec;
      switch (codec.startMessage(bytes, from)) {
        case MessageType.CHALLENGE ->
            socket.reply(
                codec.encode(
                    MessageType.AUTHENTICATE,
                    Objects.requireNonNull(login).secret(),
                    WampMessages.NONE));
        case MessageType.WELCOME -> {
          messages.checkWelcome(Bytes.text(bytes, from, to));
          subscribe(socket);
        }
        case MessageType.SUBSCRIBED -> {
          subscriptions++;
          connectMore();
        }
        case MessageType.EVENT -> {
          codec.skip(3); // subscription, publication and details
          codec.enterList();
          if (codec.readNumber() != ++broadcasts) {
            throw new IllegalStateException("expected broadcast " + broadcasts);
          }
          deliveries++;
        }
        default -> throw new IllegalStateException("unexpected: " + Bytes.text(bytes, from, to));
      }
    }

    private void subscribe(Http2Socket socket) {
      String own = "bench.session." + number;
      login = null;
      Map<String, Object> options = messages.subscribeOptions();
      socket.reply(messages.codec.encode(MessageType.SUBSCRIBE, 1, options, own));
      socket.reply(
          messages.codec.encode(MessageType.SUBSCRIBE, 2, options, CrowdSession.COMMON_TOPIC));
    }
  }
}
