import io.starling.client.RegisterRequest;
import io.starling.client.WampClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The agents of {@code dev/scripts/agent-load}. */
final class AgentLoad {

  private static final String VERSION = "2026-07-28";
  private static final String META =
      "\"_meta\":{\"io.modelcontextprotocol/protocolVersion\":\""
          + VERSION
          + "\","
          + "\"io.modelcontextprotocol/clientCapabilities\":{}}";

  /** The clock ticks of Linux in a second. */
  private static final int TICKS = 100;

  private final HttpClient http =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final String address;
  private final Path daemon;

  private AgentLoad(String address, String daemon) {
    this.address = address;
    this.daemon = Path.of("/proc", daemon);
  }

  public static void main(String[] arguments) throws Exception {
    Matcher found =
        Pattern.compile("\"http\"\\s*:\\s*\"([^\"]+)\"")
            .matcher(Files.readString(Path.of(arguments[0])));
    if (!found.find()) {
      throw new IllegalStateException("no listener in " + arguments[0]);
    }
    new AgentLoad(found.group(1), arguments[1])
        .run(
            Integer.parseInt(arguments[2]),
            Integer.parseInt(arguments[3]),
            Integer.parseInt(arguments[4]));
  }

  private void run(int agents, int tools, int seconds) throws Exception {
    System.out.printf("%d agents, %d tools%n", agents, tools);
    tell("an idle node", 0, 0);
    try (WampClient service = WampClient.connect("ws://" + address + "/ws", "com.example").join()) {
      for (int i = 0; i < tools; i++) {
        register(service, "com.shop.tool" + i);
      }
      tell("with its tools", 0, 0);

      CountDownLatch told = new CountDownLatch(agents);
      double before = processorSeconds();
      each(agents, agent -> listen(agent, told));
      tell("agents begin to listen", processorSeconds() - before, agents);

      before = processorSeconds();
      LockSupport.parkNanos(seconds * 1_000_000_000L);
      tell("agents only listen, for each second", (processorSeconds() - before) / seconds, 0);

      before = processorSeconds();
      register(service, "com.shop.news");
      told.await();
      tell("a tool has come, for each agent", processorSeconds() - before, agents);

      repeat("list their tools", agents, 1_000, agent -> ask(agent, "tools/list", "", ""));
      repeat(
          "call one",
          agents,
          10_000,
          agent -> ask(agent, "tools/call", "com_shop_tool0", ",\"arguments\":{\"text\":\"x\"}"));
    }
    System.exit(0); // The streams of the agents are still open.
  }

  /** Has each agent do something once, and then all together so often that the node is warm. */
  private void repeat(String what, int agents, int times, Act act) throws Exception {
    double before = processorSeconds();
    each(agents, act);
    tell("agents " + what, processorSeconds() - before, agents);
    before = processorSeconds();
    int rounds = Math.max(1, times / agents);
    for (int i = 0; i < rounds; i++) {
      each(agents, act);
    }
    tell("agents " + what + " again", processorSeconds() - before, rounds * agents);
  }

  private static void register(WampClient service, String procedure) {
    Map<String, ?> description =
        Map.of(
            "description",
            "Says what it is told, as " + procedure + " does.",
            "arguments",
            Map.of(
                "properties",
                Map.of("text", Map.of("type", "string", "description", "What to say.")),
                "required",
                List.of("text")));
    service
        .register(
            RegisterRequest.of(procedure).withAttributes(Map.of("x_description", description)),
            call -> call.kwargs())
        .join();
  }

  private interface Act {
    void run(int agent) throws Exception;
  }

  /** Has all agents do something, a few at a time. */
  private static void each(int agents, Act act) throws InterruptedException {
    Semaphore places = new Semaphore(16);
    AtomicInteger failures = new AtomicInteger();
    List<Thread> threads = new ArrayList<>();
    for (int i = 1; i <= agents; i++) {
      int agent = i;
      places.acquire();
      threads.add(
          Thread.startVirtualThread(
              () -> {
                try {
                  act.run(agent);
                } catch (Exception failure) {
                  if (failures.getAndIncrement() == 0) {
                    failure.printStackTrace();
                  }
                } finally {
                  places.release();
                }
              }));
    }
    for (Thread thread : threads) {
      thread.join();
    }
    if (failures.get() > 0) {
      throw new IllegalStateException(failures + " agents have failed");
    }
  }

  private HttpRequest request(int agent, String method, String name, String more) {
    String secret =
        Base64.getEncoder()
            .encodeToString(("agent" + agent + ":secret").getBytes(StandardCharsets.UTF_8));
    String named = name.isEmpty() ? "" : ",\"name\":\"" + name + "\"";
    HttpRequest.Builder request =
        HttpRequest.newBuilder(URI.create("http://" + address + "/mcp/com.example"))
            .header("Authorization", "Basic " + secret)
            .header("Accept", "application/json, text/event-stream")
            .header("MCP-Protocol-Version", VERSION)
            .header("Mcp-Method", method)
            .POST(
                BodyPublishers.ofString(
                    "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\""
                        + method
                        + "\",\"params\":{"
                        + META
                        + named
                        + more
                        + "}}"));
    return (name.isEmpty() ? request : request.header("Mcp-Name", name)).build();
  }

  private void ask(int agent, String method, String name, String more)
      throws IOException, InterruptedException {
    HttpResponse<String> answer =
        http.send(request(agent, method, name, more), BodyHandlers.ofString());
    if (!answer.body().contains("\"result\"") || answer.body().contains("\"isError\":true")) {
      throw new IllegalStateException(answer.statusCode() + " " + answer.body());
    }
  }

  /** Begins to listen, and counts down at the first change of the tools. */
  private void listen(int agent, CountDownLatch told) throws IOException, InterruptedException {
    HttpResponse<InputStream> answer =
        http.send(
            request(
                agent,
                "subscriptions/listen",
                "",
                ",\"notifications\":{\"toolsListChanged\":true}"),
            BodyHandlers.ofInputStream());
    InputStream events = answer.body();
    byte[] begun = new byte[4096];
    int length = events.read(begun);
    if (!new String(begun, 0, Math.max(0, length), StandardCharsets.UTF_8)
        .contains("acknowledged")) {
      throw new IllegalStateException(answer.statusCode() + " instead of events");
    }
    Thread.startVirtualThread(
        () -> {
          try {
            byte[] part = new byte[4096];
            for (int read = events.read(part); read >= 0; read = events.read(part)) {
              if (new String(part, 0, read, StandardCharsets.UTF_8).contains("list_changed")) {
                told.countDown();
              }
            }
          } catch (IOException closed) {
            // At the end.
          }
        });
  }

  // ------------------------------------------------------------------------------ the node

  private double processorSeconds() throws IOException {
    String all = Files.readString(daemon.resolve("stat"));
    String[] fields = all.substring(all.lastIndexOf(')') + 2).split(" ");
    return (Long.parseLong(fields[11]) + Long.parseLong(fields[12])) / (double) TICKS;
  }

  private void tell(String what, double seconds, int agents) throws IOException {
    Matcher resident =
        Pattern.compile("VmRSS:\\s+(\\d+)").matcher(Files.readString(daemon.resolve("status")));
    System.out.printf(
        "%-38s %5d MB%s%n",
        what,
        resident.find() ? Long.parseLong(resident.group(1)) >> 10 : 0,
        seconds == 0
            ? ""
            : agents == 0
                ? "   %8.1f ms of the processor".formatted(seconds * 1000)
                : "   %8.2f ms of the processor each".formatted(seconds * 1000 / agents));
  }
}
