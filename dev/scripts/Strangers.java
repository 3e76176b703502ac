import io.starling.client.CallRequest;
import io.starling.client.ClientConfig;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.SerializerFormat;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.Deflater;

/**
 * The loads of {@code dev/scripts/strangers}, each beside an honest client that calls and logs in.
 * Strangers have a process of their own, which gets the time that node and client leave: on other
 * machines, theirs would cost none of it.
 */
final class Strangers {

  private static final long LOAD_SECONDS = 10;
  private static final long PAUSE_NANOS = 20_000_000;
  private static final int MEGABYTE = 1_000_000;
  private static final String ROW = "%-46s %7s %20s %20s %20s %8s%n";

  /** Something that strangers do; it ends when the time is up. */
  private interface Load {
    void run() throws Exception;
  }

  private final String ready;
  private final String daemon;
  private final Map<String, Integer> told = new TreeMap<>();
  private final List<String> table = new ArrayList<>();
  private volatile boolean over;

  private Strangers(String ready, String daemon) {
    this.ready = ready;
    this.daemon = daemon;
  }

  public static void main(String[] arguments) {
    int status = 0;
    try {
      runAll(arguments);
    } catch (Exception e) {
      e.printStackTrace();
      status = 1;
    }
    System.exit(status); // Whatever a client still waits for.
  }

  /** Runs all loads beside an honest client, or in a process of its own the one that is named. */
  private static void runAll(String[] arguments) throws Exception {
    Strangers strangers = new Strangers(Files.readString(Path.of(arguments[0])), arguments[1]);
    Map<String, Load> loads = loads(strangers);
    if (arguments.length == 4) {
      strangers.act(loads.get(arguments[3]));
      return;
    }
    strangers.beside("nobody else, while the daemon warms up", List.of("sleep", "" + LOAD_SECONDS));
    for (String name : loads.keySet()) {
      if (arguments.length < 3 || name.contains(arguments[2])) {
        strangers.beside(name, command(arguments[0], arguments[1], name));
      }
    }
    System.out.printf("%n" + ROW, "load", "logins", "slowest", "call", "request", "memory");
    strangers.table.forEach(System.out::print);
  }

  private static List<String> command(String ready, String daemon, String load) {
    return List.of(
        "nice",
        "-n",
        "19",
        System.getProperty("java.home") + "/bin/java",
        "--enable-native-access=ALL-UNNAMED",
        "-cp",
        System.getProperty("java.class.path"),
        "dev/scripts/Strangers.java",
        ready,
        daemon,
        "only",
        load);
  }

  private static Map<String, Load> loads(Strangers strangers) {
    Map<String, Load> loads = new LinkedHashMap<>();
    loads.put("first messages, half sent, by 300", strangers::halfSent);
    loads.put("messages that inflate a thousand times", strangers::inflating);
    loads.put("400 wrong tickets at once", strangers::wrongTickets);
    loads.put("subscriptions without end", strangers::subscriptions);
    loads.put("refused calls without end", strangers::refusedCalls);
    loads.put("300 unfinished administrative requests", strangers::unfinishedRequests);
    loads.put("300 wrong passwords by HTTP, again and again", strangers::wrongPasswords);
    loads.put("results that 200 ask for and do not read", strangers::unreadResults);
    loads.put("bodies of 16 MB of empty objects", strangers::emptyObjects);
    loads.put("bodies of which an API makes much", strangers::longWork);
    loads.put("APIs of which texts double or paths cross", strangers::hugeApis);
    return loads;
  }

  private int port(String listener) {
    Matcher matcher = Pattern.compile("\"" + listener + "\":\"127.0.0.1:(\\d+)").matcher(ready);
    if (!matcher.find()) {
      throw new IllegalStateException("no listener " + listener + " in " + ready);
    }
    return Integer.parseInt(matcher.group(1));
  }

  // ------------------------------------------------------------------------- the honest client

  private CompletableFuture<WampClient> logIn(String ticket) {
    return WampClient.connect(
        ClientConfig.builder("ws://127.0.0.1:" + port("http") + "/ws", "com.example")
            .serializers(SerializerFormat.JSON)
            .authentication(Authentication.ticket("ann", ticket))
            .connectTimeout(Duration.ofSeconds(30))
            .build());
  }

  /** Something that the honest client does again and again. */
  private final class Honest {
    private final Thread thread;
    private int succeeded;
    private int failed;
    private long worst;

    Honest(Load act) {
      thread =
          Thread.startVirtualThread(
              () -> {
                while (!over) {
                  long begun = System.nanoTime();
                  try {
                    act.run();
                    succeeded++;
                  } catch (Exception e) {
                    failed++;
                    tell("to the honest client: " + causeOf(e));
                  }
                  worst = Math.max(worst, System.nanoTime() - begun);
                  LockSupport.parkNanos(PAUSE_NANOS);
                }
              });
    }

    void end() throws InterruptedException {
      thread.join();
    }

    String slowest() {
      return worst / MEGABYTE + " ms" + (failed == 0 ? "" : ", " + failed + " failed");
    }
  }

  /** Without a library, whose own work would count. */
  private void logInAndOut() throws IOException {
    try (Socket socket = connect("raw-tcp")) {
      String details =
          "{\"roles\":{\"caller\":{}},\"authid\":\"ann\",\"authmethods\":[\"ticket\"]}";
      RawSession session = RawSession.hello(socket, "com.example", details);
      session.expect("[4,");
      session.send("[5,\"open sesame\",{}]");
      session.expect("[2,");
    }
  }

  /** Does what strangers do until the time is up. */
  private void act(Load load) throws InterruptedException {
    Thread strangers =
        Thread.startVirtualThread(
            () -> {
              try {
                load.run();
              } catch (Exception e) {
                tell(e);
              }
            });
    Thread.sleep(Duration.ofSeconds(LOAD_SECONDS));
    over = true;
    strangers.join(Duration.ofSeconds(30));
    printTold();
  }

  private void printTold() {
    synchronized (told) {
      told.forEach((what, times) -> System.out.printf("  %d times: %s%n", times, what));
    }
  }

  private void beside(String name, List<String> command) throws Exception {
    told.clear();
    over = false;
    System.out.println(name);
    WampClient client = logIn("open sesame").get(30, TimeUnit.SECONDS);
    String echo = "com.echo" + System.nanoTime();
    client.register(echo, call -> Payload.of(call.args(), call.kwargs())).get(30, TimeUnit.SECONDS);
    Honest calls =
        new Honest(() -> client.call(CallRequest.to(echo).withArgs(1)).get(30, TimeUnit.SECONDS));
    Honest logins = new Honest(this::logInAndOut);
    Honest requests = new Honest(() -> administer("ann:open sesame"));
    Process strangers = new ProcessBuilder(command).inheritIO().start();
    long memory = 0;
    while (!strangers.waitFor(100, TimeUnit.MILLISECONDS)) {
      memory = Math.max(memory, memory());
    }
    over = true;
    calls.end();
    logins.end();
    requests.end();
    client.close();
    table.add(
        String.format(
            ROW,
            name,
            logins.succeeded,
            logins.slowest(),
            calls.slowest(),
            requests.slowest(),
            (memory >> 10) + " MB"));
    printTold();
  }

  /** A request of administration by somebody who may log in and administer nothing. */
  private void administer(String credentials) throws IOException {
    try (Socket socket = connect("admin-http")) {
      String basic =
          Base64.getEncoder().encodeToString(credentials.getBytes(StandardCharsets.UTF_8));
      socket
          .getOutputStream()
          .write(
              ("GET /realms HTTP/1.1\r\nHost: x\r\nConnection: close\r\n"
                      + "Starling-Realm: com.example\r\nAuthorization: Basic "
                      + basic
                      + "\r\n\r\n")
                  .getBytes(StandardCharsets.US_ASCII));
      String answer = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      if (!answer.contains("\"not_authorized\"")) {
        throw new IOException(answer.lines().reduce("nothing", (first, last) -> last));
      }
    }
  }

  /** The resident memory of the daemon, in kilobytes. */
  private long memory() throws IOException {
    String status = Files.readString(Path.of("/proc", daemon, "status"));
    Matcher matcher = Pattern.compile("VmRSS:\\s+(\\d+)").matcher(status);
    return matcher.find() ? Long.parseLong(matcher.group(1)) : 0;
  }

  private void tell(Throwable error) {
    tell(causeOf(error));
  }

  private static String causeOf(Throwable error) {
    Throwable cause = error.getCause() == null ? error : error.getCause();
    return cause.getMessage() == null ? cause.toString() : cause.getMessage();
  }

  private void tell(String what) {
    synchronized (told) {
      if (over && what.equals("the client left the realm")) {
        return; // It has, when the time was up.
      }
      told.merge(what.strip(), 1, Integer::sum);
    }
  }

  // ---------------------------------------------------------------------------------- strangers

  private Socket connect(String listener) throws IOException {
    Socket socket = new Socket(InetAddress.getLoopbackAddress(), port(listener));
    socket.setSoTimeout((int) TimeUnit.SECONDS.toMillis(2 * LOAD_SECONDS));
    return socket;
  }

  /** Sends to many connections at once, and tells what each of them gets. */
  private void all(int number, String listener, byte[] octets) throws Exception {
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < number; i++) {
      threads.add(
          Thread.startVirtualThread(
              () -> {
                try (Socket socket = connect(listener)) {
                  socket.getOutputStream().write(octets);
                  tell(answer(socket.getInputStream()));
                } catch (IOException e) {
                  tell(e);
                }
              }));
    }
    for (Thread thread : threads) {
      thread.join();
    }
  }

  /** The last line before the connection ends, or before nothing more comes. */
  private static String answer(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    String end = "closed";
    try {
      for (int octet = in.read(); octet >= 0 && line.length() < 200; octet = in.read()) {
        if (octet == '\n') {
          line.setLength(0);
        } else if (octet >= ' ' && octet <= '~') {
          line.append((char) octet);
        }
      }
    } catch (SocketTimeoutException e) {
      end = "left open";
    } catch (SocketException e) {
      end = "reset";
    }
    return line + " (" + end + ")";
  }

  private void halfSent() throws Exception {
    int announced = MEGABYTE;
    ByteArrayOutputStream octets = new ByteArrayOutputStream();
    octets.write(RawSession.HANDSHAKE);
    octets.write(
        new byte[] {0, (byte) (announced >> 16), (byte) (announced >> 8), (byte) announced});
    octets.write(new byte[announced / 2]);
    all(300, "raw-tcp", octets.toByteArray());
  }

  private void inflating() throws Exception {
    byte[] long1 = "[1,\"com.example\",{\"x\":\"".getBytes(StandardCharsets.US_ASCII);
    byte[] message = java.util.Arrays.copyOf(long1, 4 * MEGABYTE);
    java.util.Arrays.fill(message, long1.length, message.length, (byte) 'a');
    Deflater deflater = new Deflater(9, true);
    deflater.setInput(message);
    byte[] deflated = new byte[64 << 10];
    int length = deflater.deflate(deflated, 0, deflated.length, Deflater.SYNC_FLUSH) - 4;
    ByteArrayOutputStream frame = new ByteArrayOutputStream();
    frame.write(
        """
        GET /ws HTTP/1.1\r
        Host: 127.0.0.1\r
        Upgrade: websocket\r
        Connection: Upgrade\r
        Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r
        Sec-WebSocket-Version: 13\r
        Sec-WebSocket-Protocol: wamp.2.json\r
        Sec-WebSocket-Extensions: permessage-deflate\r
        \r
        """
            .getBytes(StandardCharsets.US_ASCII));
    // One compressed text, masked with zeros.
    frame.write(
        new byte[] {(byte) 0xC1, (byte) 0xFE, (byte) (length >> 8), (byte) length, 0, 0, 0, 0});
    frame.write(deflated, 0, length);
    while (!over) {
      all(20, "http", frame.toByteArray());
    }
  }

  private void wrongTickets() throws Exception {
    List<CompletableFuture<?>> logins = new ArrayList<>();
    for (int i = 0; i < 400; i++) {
      String name = "stranger" + i;
      logins.add(
          WampClient.connect(
                  ClientConfig.builder("ws://127.0.0.1:" + port("http") + "/ws", "com.example")
                      .authentication(Authentication.ticket(name, "wrong"))
                      .connectTimeout(Duration.ofSeconds(30))
                      .build())
              .handle(
                  (client, error) -> {
                    if (error == null) {
                      tell("welcome");
                    } else {
                      tell(error);
                    }
                    return client;
                  }));
    }
    CompletableFuture.allOf(logins.toArray(CompletableFuture[]::new)).get(60, TimeUnit.SECONDS);
  }

  private void subscriptions() throws Exception {
    WampClient client =
        WampClient.connect("ws://127.0.0.1:" + port("http") + "/ws", "com.example")
            .get(30, TimeUnit.SECONDS);
    Semaphore open = new Semaphore(1_000);
    for (int i = 0; !over; i++) {
      open.acquire();
      client
          .subscribe("com.topic." + "x".repeat(500) + i, event -> {})
          .whenComplete(
              (subscription, error) -> {
                open.release();
                if (error == null) {
                  tell("subscribed");
                } else {
                  tell(error);
                }
              });
    }
    client.close();
  }

  private void unfinishedRequests() throws Exception {
    int length = MEGABYTE;
    ByteArrayOutputStream octets = new ByteArrayOutputStream();
    octets.write(
        ("POST /realms HTTP/1.1\r\nHost: x\r\nContent-Length: " + length + "\r\n\r\n")
            .getBytes(StandardCharsets.US_ASCII));
    octets.write(new byte[length - 1]);
    all(300, "admin-http", octets.toByteArray());
  }

  /** Each is a line for the audit log. */
  private void refusedCalls() throws Exception {
    WampClient client = logIn("open sesame").get(30, TimeUnit.SECONDS);
    Semaphore open = new Semaphore(500);
    while (!over) {
      open.acquire();
      client
          .call(CallRequest.to("starling.user.delete").withArgs("com.example", "ann"))
          .whenComplete(
              (result, error) -> {
                open.release();
                if (error == null) {
                  tell("done");
                } else {
                  tell(error);
                }
              });
    }
    client.close();
  }

  private void wrongPasswords() throws Exception {
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < 300; i++) {
      String name = "stranger" + i;
      threads.add(
          Thread.startVirtualThread(
              () -> {
                while (!over) {
                  try {
                    administer(name + ":wrong");
                  } catch (IOException e) {
                    tell(e);
                  }
                }
              }));
    }
    for (Thread thread : threads) {
      thread.join();
    }
  }

  private void unreadResults() throws Exception {
    try (Socket socket = connect("raw-tcp")) {
      RawSession callee = RawSession.anonymous(socket, "com.example");
      callee.send("[64,1,{},\"com.large\"]");
      callee.expect("[65,");
      Thread.startVirtualThread(() -> answerLargely(callee));
      List<Thread> threads = new ArrayList<>();
      for (int i = 0; i < 200; i++) {
        threads.add(Thread.startVirtualThread(this::askAndDoNotRead));
      }
      for (Thread thread : threads) {
        thread.join();
      }
    }
  }

  private void answerLargely(RawSession callee) {
    String rest = ",{},[\"" + "x".repeat(MEGABYTE) + "\"]]";
    try {
      while (!over) {
        String invocation = callee.receive();
        if (invocation.startsWith("[68,")) {
          callee.send("[70," + invocation.split(",", 3)[1] + rest);
        }
      }
    } catch (IOException e) {
      tell(e);
    }
  }

  private void askAndDoNotRead() {
    try (Socket socket = connect("raw-tcp")) {
      RawSession caller = RawSession.anonymous(socket, "com.example");
      for (int i = 1; !over; i++) {
        caller.send("[48," + i + ",{},\"com.large\"]");
        LockSupport.parkNanos(5 * PAUSE_NANOS);
      }
      tell("(left open)");
    } catch (IOException e) {
      tell(e);
    }
  }

  // ------------------------------------------------------------------ what the node reads itself

  private static byte[] request(String path, String type, byte[] body) {
    byte[] head =
        """
        POST %s HTTP/1.1\r
        Host: x\r
        Connection: close\r
        Content-Type: %s\r
        Content-Length: %d\r
        \r
        """
            .formatted(path, type, body.length)
            .getBytes(StandardCharsets.US_ASCII);
    return ByteBuffer.allocate(head.length + body.length).put(head).put(body).array();
  }

  private void emptyObjects() throws Exception {
    byte[] json =
        ("[{}" + ",{}".repeat(16 * MEGABYTE / 3) + "]").getBytes(StandardCharsets.US_ASCII);
    byte[] packed = new byte[16 * MEGABYTE];
    java.util.Arrays.fill(packed, (byte) 0x80); // Each octet is an empty object.
    ByteBuffer.wrap(packed).put((byte) 0xDD).putInt(packed.length - 5); // The list of them.
    while (!over) {
      all(4, "http", request("/open/length", "application/json", json));
      all(4, "http", request("/open/length", "application/msgpack", packed));
    }
  }

  private void longWork() throws Exception {
    StringBuilder names = new StringBuilder("\"n\"");
    StringBuilder map = new StringBuilder("\"m\":1");
    for (int i = 0; i < 50_000; i++) {
      names.append(",\"n").append(i).append('"');
      map.append(",\"m").append(i).append("\":1");
    }
    String chosen = "{\"names\":[" + names + "],\"map\":{" + map + "}}";
    String text = "\"" + "x".repeat(4 * MEGABYTE) + "\"";
    while (!over) {
      for (String[] asked : new String[][] {{"/open/chosen", chosen}, {"/open/grown", text}}) {
        byte[] body = asked[1].getBytes(StandardCharsets.US_ASCII);
        byte[] octets = request(asked[0], "application/json", body);
        all(4, "http", octets);
      }
    }
  }

  /** Loaded by who administers a realm, of which a node has many. */
  private void hugeApis() throws Exception {
    StringBuilder variables = new StringBuilder("\"v0\":\"" + "x".repeat(100_000) + "\"");
    for (int i = 1; i < 18; i++) {
      variables.append(
          ",\"v%d\":\"\\\"{{variables.v%d}}{{variables.v%d}}\\\"\"".formatted(i, i - 1, i - 1));
    }
    WampClient keeper =
        WampClient.connect(
                ClientConfig.builder("ws://127.0.0.1:" + port("http") + "/ws", "com.example")
                    .authentication(Authentication.ticket("keeper", "let me in"))
                    .build())
            .get(30, TimeUnit.SECONDS);
    while (!over) {
      for (String api :
          List.of(
              api("doubled", variables.toString(), "/doubled", ""),
              api("named", "", "/x/:name/", ""),
              api("worded", "", "/x/", "/:name"))) {
        try {
          keeper.call("starling.api.load", api).get(60, TimeUnit.SECONDS);
          tell("loaded");
        } catch (java.util.concurrent.ExecutionException refused) {
          tell(causeOf(refused).lines().findFirst().orElse("refused"));
        }
      }
    }
    keeper.close();
  }

  private static String api(String id, String variables, String before, String behind) {
    StringBuilder paths = new StringBuilder();
    for (int i = 0; i < 10_000; i++) {
      paths
          .append(i == 0 ? "" : ",")
          .append("\"%sw%d%s\":{\"get\":{\"action\":{}}}".formatted(before, i, behind));
    }
    return """
    {"id": "%s", "realm_uri": "com.example", "variables": {%s},
     "versions": {"1": {"base_path": "/", "paths": {%s}}}}
    """
        .formatted(id, variables, paths);
  }
}
