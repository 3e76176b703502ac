import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.client.CallRequest;
import io.starling.client.CallResult;
import io.starling.client.ClientConfig;
import io.starling.client.ClientLoops;
import io.starling.client.ConnectionException;
import io.starling.client.ConnectionState;
import io.starling.client.Event;
import io.starling.client.EventHandler;
import io.starling.client.Gap;
import io.starling.client.HistoryPage;
import io.starling.client.Invocation;
import io.starling.client.LiveMap;
import io.starling.client.PendingCall;
import io.starling.client.PresenceListener;
import io.starling.client.PresenceUser;
import io.starling.client.PublishRequest;
import io.starling.client.RegisterRequest;
import io.starling.client.Registration;
import io.starling.client.SessionInfo;
import io.starling.client.SessionListener;
import io.starling.client.StateLoader;
import io.starling.client.SubscribeRequest;
import io.starling.client.Subscription;
import io.starling.client.Task;
import io.starling.client.TaskRequest;
import io.starling.client.TaskStatus;
import io.starling.client.TaskUpdate;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.client.auth.Authentication;
import io.starling.documents.json.Json;
import io.starling.wamp.message.CancelMode;
import io.starling.wamp.message.InvocationPolicy;
import io.starling.wamp.uri.MatchPolicy;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.UnaryOperator;

/** Turns the scenario runner's commands into calls of the client's public API. */
final class ScenarioDriver {

  /** All scenarios connect at once, from a JVM that has just started on a busy machine. */
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(60);

  private final PrintStream out = new PrintStream(System.out, true, UTF_8);
  private final ClientLoops loops = ClientLoops.create(1);
  private final Map<String, WampClient> clients = new ConcurrentHashMap<>();
  private final Map<String, Subscription> subscriptions = new ConcurrentHashMap<>();
  private final Map<String, Registration> registrations = new ConcurrentHashMap<>();
  private final Map<String, HistoryPage> pages = new ConcurrentHashMap<>();
  private final Map<Object, PendingCall> calls = new ConcurrentHashMap<>();
  private final Map<Object, CompletableFuture<String>> tokens = new ConcurrentHashMap<>();
  private final Map<String, LiveMap<Object>> maps = new ConcurrentHashMap<>();
  private final Map<String, Task<Object, Object>> tasks = new ConcurrentHashMap<>();
  private final AtomicLong tokenRequests = new AtomicLong();

  private record Command(Map<?, ?> fields) {
    String text(String key) {
      return (String) fields.get(key);
    }

    boolean is(String key) {
      return Boolean.TRUE.equals(fields.get(key));
    }

    MatchPolicy match() {
      return fields.get("match") instanceof String name
          ? MatchPolicy.valueOf(name.toUpperCase(Locale.ROOT))
          : MatchPolicy.EXACT;
    }

    List<?> list(String key) {
      return fields.get(key) instanceof List<?> list ? list : List.of();
    }

    @SuppressWarnings("unchecked")
    Map<String, Object> map(String key) {
      return fields.get(key) instanceof Map<?, ?> map ? (Map<String, Object>) map : Map.of();
    }
  }

  void main() throws IOException {
    System.setOut(System.err); // Logs must not mix with the protocol.
    send(Map.of("type", "ready"));
    BufferedReader in = new BufferedReader(new InputStreamReader(System.in, UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      Command command = new Command((Map<?, ?>) Json.read(line));
      if (command.text("op").equals("token")) {
        tokens.remove(command.fields().get("request")).complete(command.text("token"));
      } else {
        CompletableFuture.completedFuture(command)
            .thenCompose(this::start)
            .whenComplete((result, failure) -> reply(command, result, failure));
      }
    }
    System.exit(0);
  }

  private CompletableFuture<?> start(Command command) {
    WampClient client = clients.get(String.valueOf(command.text("client")));
    String handle = command.text("handle");
    return switch (command.text("op")) {
      case "connect" -> connect(command);
      case "close" -> close(clients.remove(command.text("client")), command);
      case "state" -> CompletableFuture.completedFuture(describe(client.state()));
      case "subscribe" -> subscribe(client, command);
      case "unsubscribe" -> subscriptions.remove(handle).unsubscribe();
      case "history" ->
          client
              .history(command.text("topic"), ((Number) command.fields().get("last")).intValue())
              .thenApply(page -> keep(handle, page));
      case "older" -> pages.get(handle).older().thenApply(page -> keep(handle, page));
      case "follow" ->
          pages
              .get(handle)
              .follow(
                  event -> send(Map.of("type", "event", "handle", handle, "args", event.args())));
      case "publish" -> publish(client, command);
      case "register" -> register(client, command);
      case "unregister" -> registrations.remove(handle).unregister();
      case "call" -> call(client, command);
      case "cancel" -> {
        calls.get(command.fields().get("call")).cancel(CancelMode.KILLNOWAIT);
        yield CompletableFuture.completedFuture(null);
      }
      case "start_task" -> startTask(client, command);
      case "find_task" ->
          client
              .tasks()
              .list(command.text("procedure"), null, null)
              .thenCompose(page -> attach(client, handle, page.tasks()));
      case "follow_task" ->
          tasks
              .get(handle)
              .follow(update -> report(handle, update))
              .thenApply(value -> Map.of("value", value));
      case "cancel_task" ->
          tasks.get(handle).cancel().thenApply(it -> Map.of("state", name(it.state())));
      case "watch" -> watch(client, handle, command.text("topic"));
      case "write" -> write(client, command);
      case "enter" -> enter(client, command);
      default -> throw new IllegalArgumentException("unknown command " + command);
    };
  }

  private CompletableFuture<?> connect(Command command) {
    String name = command.text("client");
    List<String> urls = command.list("urls").stream().map(String::valueOf).toList();
    ClientConfig.Builder config = ClientConfig.recommended(urls, command.text("realm"));
    return WampClient.connect(
            (command.is("error_messages") ? config.errorMessages() : config)
                .authentication(login(name, new Command(command.map("login"))))
                .retryFirstConnection()
                .listener(new Notices(name))
                .loops(loops)
                .connectTimeout(CONNECT_TIMEOUT)
                .build())
        .thenAccept(client -> clients.put(name, client));
  }

  private static Map<String, Object> describe(ConnectionState state) {
    return Map.of("status", name(state.status()), "has_error", state.error().isPresent());
  }

  private static CompletableFuture<?> close(WampClient client, Command command) {
    Map<String, Object> last = command.map("publish");
    List<CompletableFuture<?>> outcomes = new ArrayList<>();
    for (long number = 1; number <= (Long) last.getOrDefault("count", 0L); number++) {
      PublishRequest request = PublishRequest.to((String) last.get("topic"));
      outcomes.add(client.publish(request.withArgs(number)));
    }
    outcomes.add(client.leave());
    return CompletableFuture.allOf(outcomes.toArray(CompletableFuture[]::new));
  }

  private Authentication login(String client, Command login) {
    return switch (login.text("method")) {
      case null -> Authentication.anonymous();
      case "token" -> Authentication.token(() -> askForToken(client));
      case "ticket" -> Authentication.ticket(login.text("authid"), login.text("secret"));
      case "wampcra" -> Authentication.wampCra(login.text("authid"), login.text("secret"));
      case "cryptosign" -> Authentication.cryptosign(login.text("authid"), login.text("secret"));
      default -> throw new IllegalArgumentException("unknown login " + login);
    };
  }

  private String askForToken(String client) {
    long request = tokenRequests.incrementAndGet();
    CompletableFuture<String> token = new CompletableFuture<>();
    tokens.put(request, token);
    send(Map.of("type", "token", "client", client, "request", request));
    return token.join();
  }

  private CompletableFuture<?> subscribe(WampClient client, Command command) {
    String handle = command.text("handle");
    SubscribeRequest request =
        SubscribeRequest.to(command.text("topic")).withMatch(command.match());
    if (command.text("after") != null) {
      request = request.withAfter(command.text("after"));
    }
    if (command.is("retained")) {
      request = request.withRetained();
    }
    EventHandler handler =
        new EventHandler() {
          @Override
          public void handle(Event event) {
            Map<String, Object> notice =
                new HashMap<>(Map.of("type", "event", "handle", handle, "args", event.args()));
            notice.put("topic", event.topic());
            notice.put("position", event.position().orElse(null));
            send(notice);
            if (command.text("relay") != null) {
              client.call(command.text("relay"), event.value()).join();
            }
          }

          @Override
          public void gap(Gap gap) {
            Map<String, Object> notice = new HashMap<>(Map.of("type", "gap", "handle", handle));
            notice.put("missed", gap.missed().isPresent() ? gap.missed().getAsLong() : null);
            send(notice);
          }
        };
    StateLoader loader =
        () -> {
          send(Map.of("type", "loading", "handle", handle));
          client.call(command.text("load"), 0).join();
          send(Map.of("type", "loaded", "handle", handle));
        };
    CompletableFuture<Subscription> subscribed =
        command.text("load") == null
            ? client.subscribe(request, handler)
            : client.subscribe(request, loader, handler);
    return subscribed.thenAccept(made -> subscriptions.put(handle, made));
  }

  private Map<String, Object> keep(String handle, HistoryPage page) {
    pages.put(handle, page);
    List<Object> values = page.events().stream().map(event -> event.args().getFirst()).toList();
    return Map.of("values", values, "has_older", page.hasOlder());
  }

  private static CompletableFuture<?> startTask(WampClient client, Command command) {
    TaskRequest request = TaskRequest.to(command.text("procedure")).withArgs(command.list("args"));
    if (command.fields().get("delay") instanceof Long seconds) {
      request = request.withDelay(Duration.ofSeconds(seconds));
    }
    String key = command.text("key");
    return client.tasks().start(key == null ? request : request.withKey(key));
  }

  private CompletableFuture<?> attach(WampClient client, String handle, List<TaskStatus> found) {
    var task = client.tasks().attach(found.getFirst().id());
    tasks.put(handle, task.readWith(CallResult::value, CallResult::value));
    return task.status().thenApply(it -> Map.of("count", found.size(), "state", name(it.state())));
  }

  private void report(String handle, TaskUpdate<?> update) {
    String state = name(update.state());
    send(Map.of("type", "task", "handle", handle, "state", state, "output", update.output()));
  }

  private static String name(Enum<?> state) {
    return state.name().toLowerCase(Locale.ROOT);
  }

  private CompletableFuture<?> watch(WampClient client, String handle, String prefix) {
    return client
        .watchMap(SubscribeRequest.to(prefix).withMatch(MatchPolicy.PREFIX), Event::value)
        .thenAccept(
            map -> {
              maps.put(handle, map);
              map.onChange(_ -> report(handle, map));
            });
  }

  private void report(String handle, LiveMap<Object> map) {
    String status = map.status().name().toLowerCase(Locale.ROOT);
    send(Map.of("type", "map", "handle", handle, "status", status, "values", map.toMap()));
  }

  private CompletableFuture<?> write(WampClient client, Command command) {
    String topic = command.text("topic");
    Map<?, ?> fields = command.fields();
    UnaryOperator<PublishRequest> options =
        given -> {
          PublishRequest it =
              fields.get("stored") instanceof Boolean is ? given.withStored(is) : given;
          it = fields.get("revision") instanceof Long number ? it.withRevision(number) : it;
          return fields.get("ttl") instanceof Long ttl ? it.withTtl(Duration.ofSeconds(ttl)) : it;
        };
    List<?> args = command.list("args");
    if (!fields.containsKey("handle")) {
      return args.isEmpty()
          ? client.deleteRetained(topic, options)
          : client.setRetained(topic, args.getFirst(), options);
    }
    LiveMap<Object> map = maps.get(command.text("handle"));
    return (args.isEmpty() ? map.delete(topic, options) : map.set(topic, args.getFirst(), options))
        .thenApply(_ -> Collections.singletonMap("value", map.get(topic)));
  }

  private static CompletableFuture<?> publish(WampClient client, Command command) {
    PublishRequest request =
        PublishRequest.to(command.text("topic"))
            .withArgs(command.list("args"))
            .withKwargs(command.map("kwargs"));
    if (Boolean.FALSE.equals(command.fields().get("exclude_me"))) {
      request = request.withPublisherIncluded();
    }
    if (command.is("disclose_me")) {
      request = request.withDiscloseMe();
    }
    Map<String, Object> attributes = new HashMap<>(command.map("options"));
    attributes.computeIfAbsent("x_id", _ -> command.text("deduplication_id"));
    request = request.withAttributes(attributes);
    return client.publish(command.is("retain") ? request.withRetain() : request);
  }

  private CompletableFuture<?> register(WampClient client, Command command) {
    RegisterRequest request =
        RegisterRequest.of(command.text("procedure"))
            .withMatch(command.match())
            .withAttributes(command.map("options"));
    if (command.fields().get("concurrency") instanceof Long slots) {
      request = request.withConcurrency(slots.intValue());
    }
    if (command.is("disclose_caller")) {
      request = request.withDiscloseCaller();
    }
    if (command.text("invoke") != null) {
      request =
          request.withInvoke(
              InvocationPolicy.valueOf(command.text("invoke").toUpperCase(Locale.ROOT)));
    }
    return client
        .register(request, invocation -> behave(client, command, invocation))
        .thenAccept(registration -> registrations.put(command.text("handle"), registration));
  }

  private Object behave(WampClient client, Command command, Invocation invocation) {
    String handle = command.text("handle");
    send(Map.of("type", "invoked", "handle", handle, "args", invocation.args()));
    return switch (command.text("behavior")) {
      case "echo" -> invocation.args().getFirst();
      case "caller" -> {
        var caller = invocation.details().caller();
        yield caller == null ? null : caller.authid();
      }
      case "fail" -> throw new IllegalStateException((String) invocation.args().getFirst());
      case "refuse" ->
          throw invocation.args().isEmpty()
              ? new WampException("starling.error.reject", "never")
              : new WampException(
                  "starling.error.retry", List.of(), Map.of("after", invocation.args().getFirst()));
      case "relay" ->
          client
              .call(
                  CallRequest.to((String) invocation.args().getFirst())
                      .withArgs(invocation.args().getLast()))
              .join()
              .value();
      case "hang" -> hang(invocation, handle);
      case "resume" -> {
        var checkpoint = invocation.task().orElseThrow().checkpoint();
        if (checkpoint.isPresent()) {
          invocation.progress("resumed");
          yield checkpoint.get();
        }
        invocation.progressWithCheckpoint("saved", 7);
        invocation.progress("discarded");
        yield hang(invocation, handle);
      }
      case "count" -> {
        for (long number = 1; number <= (Long) invocation.args().getFirst(); number++) {
          invocation.progress(number);
        }
        yield null;
      }
      default -> throw new IllegalArgumentException("unknown behavior " + command);
    };
  }

  private Object hang(Invocation invocation, String handle) {
    return invocation
        .interrupted()
        .thenRun(() -> send(Map.of("type", "interrupted", "handle", handle)));
  }

  private CompletableFuture<?> call(WampClient client, Command command) {
    List<Object> progress = new CopyOnWriteArrayList<>();
    CallRequest request =
        CallRequest.to(command.text("procedure"))
            .withArgs(command.list("args"))
            .withKwargs(command.map("kwargs"));
    if (command.is("idempotent")) {
      request = request.withIdempotent();
    }
    if (command.fields().get("timeout") instanceof Number seconds) {
      request = request.withTimeout(Duration.ofMillis(Math.round(seconds.doubleValue() * 1000)));
    }
    if (command.is("disclose_me")) {
      request = request.withDiscloseMe();
    }
    request = request.withAttributes(command.map("options"));
    boolean isProgressive = command.is("progress");
    PendingCall call =
        client.start(
            isProgressive ? request.withProgress(part -> progress.add(part.value())) : request);
    calls.put(command.fields().get("id"), call);
    return call.result()
        .thenApply(
            result ->
                isProgressive
                    ? Map.of("progress", progress)
                    : Collections.singletonMap("value", result.value()));
  }

  private CompletableFuture<?> enter(WampClient client, Command command) {
    Map<String, Object> users = new HashMap<>();
    PresenceListener listener =
        new PresenceListener() {
          @Override
          public void joined(PresenceUser user) {
            updated(user);
          }

          @Override
          public void updated(PresenceUser user) {
            users.put(
                user.name(), user.sessions().stream().map(PresenceUser.Session::state).toList());
            report();
          }

          @Override
          public void left(PresenceUser user) {
            users.remove(user.name());
            report();
          }

          private void report() {
            send(Map.of("type", "members", "handle", command.text("handle"), "users", users));
          }
        };
    return client
        .presence()
        .join(command.text("topic"), command.map("state"))
        .thenCompose(joined -> client.presence().watch(command.text("topic"), listener));
  }

  private void reply(Command command, Object result, Throwable failure) {
    Object id = command.fields().get("id");
    if (failure == null) {
      send(Map.of("id", id, "result", result instanceof Map<?, ?> ? result : Map.of()));
      return;
    }
    Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
    Map<String, Object> error = new HashMap<>(Map.of("message", cause.toString()));
    if (cause instanceof WampException refusal) {
      error.put("uri", refusal.uri());
      refusal.args().stream().limit(1).forEach(text -> error.put("message", text));
      error.put("dispatched", refusal.kwargs().get("dispatched"));
    } else if (cause instanceof ConnectionException lost) {
      error.put("dispatched", lost.isUnsent() ? "no" : "unknown");
    }
    send(Map.of("id", id, "error", error));
  }

  private void send(Map<String, ?> message) {
    out.println(Json.write(message));
  }

  private final class Notices implements SessionListener {
    private final String client;
    private boolean isConnected;

    Notices(String client) {
      this.client = client;
    }

    @Override
    public void joined(SessionInfo session) {
      isConnected = true;
      send(Map.of("type", "connected", "client", client, "session", session.id()));
    }

    @Override
    public void resumed(SessionInfo session) {
      joined(session);
    }

    @Override
    public void detached(RuntimeException cause) {
      if (isConnected) {
        isConnected = false;
        send(Map.of("type", "disconnected", "client", client));
      }
    }

    @Override
    public void lost(RuntimeException cause, Duration delay) {
      detached(cause);
    }

    @Override
    public void closed(RuntimeException cause) {
      if (clients.containsKey(client)) {
        send(Map.of("type", "failed", "client", client));
      }
    }
  }
}
