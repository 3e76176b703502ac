package io.starling.cli;

import io.starling.administration.InheritedRules;
import io.starling.administration.Pages;
import io.starling.client.AbortException;
import io.starling.client.CallRequest;
import io.starling.client.CallResult;
import io.starling.client.ClientConfig;
import io.starling.client.ConnectionException;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.client.auth.Authentication;
import io.starling.documents.json.Json;
import io.starling.wamp.message.SerializerFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The options that administration commands share: router, login and output format. If no login is
 * given, a command uses the bootstrap user of a local node, which works while that node has no
 * administrator or is in development mode.
 */
public final class AdminOptions {
  private static final String BOOTSTRAP_USER = "bootstrap";
  private static final String BOOTSTRAP_FILE = "bootstrap-token";
  private static final int TOKEN_ATTEMPTS = 10;
  private static final Duration TOKEN_PAUSE = Duration.ofMillis(500);

  private final Terminal terminal;

  @Mixin private ConnectionOptions connection = new ConnectionOptions();

  @Option(
      names = "--as-realm",
      paramLabel = "URI",
      defaultValue = "${env:STARLING_ADMIN_REALM:-starling.master}",
      description =
          "The realm to log in to: the master realm, or your own realm if you administer"
              + " only that one. Default: STARLING_ADMIN_REALM, or ${DEFAULT-VALUE}.")
  private String realm = "";

  @Option(
      names = "--data-dir",
      paramLabel = "DIR",
      defaultValue = "data",
      description =
          "The data directory of a local node. Without --authid, the command logs in with"
              + " that node's bootstrap token. Default: ${DEFAULT-VALUE}.")
  private Path data = Path.of("");

  @Option(
      names = "--node",
      paramLabel = "NAME",
      description =
          "Uses the address and data directory of the local node that was started with"
              + " this --node name.")
  private @Nullable String node;

  @Option(names = "--json", description = "Prints results as JSON, for scripts.")
  private boolean json;

  public AdminOptions(Terminal terminal) {
    this.terminal = terminal;
  }

  private ClientConfig.Builder builder() {
    if (node != null && !connection.saysWhere()) {
      connection.connectTo(url(node, folder()));
    }
    connection.reachSuspended();
    if (connection.saysWho()) {
      return connection.builder(realm);
    }
    String token = token();
    if (token == null) {
      requireRouter();
      throw connection.wrong(
          "no login was given, and "
              + folder().resolve(BOOTSTRAP_FILE)
              + " cannot be read. If the node is in development mode or has no administrator yet,"
              + " pass its --node name or its --data-dir. Otherwise, log in with --authid NAME,"
              + " or save a login with 'starling context save'");
    }
    return connection.builder(realm, Authentication.wampCra(BOOTSTRAP_USER, token));
  }

  private String url(String name, Path folder) {
    try {
      return NodeUrl.read(folder);
    } catch (IOException e) {
      throw connection.wrong(
          "--node "
              + name
              + ": no node with this name was started from this folder; "
              + folder
              + " has no url file");
    }
  }

  /** Fails if no router is reachable, which is a more useful error than a missing login. */
  private void requireRouter() {
    try {
      connection.connecting(connection.builder(realm, Authentication.anonymous())).join().close();
    } catch (CompletionException e) {
      if (e.getCause() instanceof ConnectionException) {
        throw failure(e, text -> text);
      }
    }
  }

  /** Returns the value of {@code --timeout}; null if it was not given. */
  public @Nullable Duration timeout() {
    return connection.timeout();
  }

  /** Logs in, or reuses the session that a script has kept. */
  public Session session() {
    try {
      return new Session(
          connection.session(connection.saysWho() ? this::connect : this::connectToLocalNode));
    } catch (CompletionException e) {
      String remedy = connection.remedy(e.getCause()).map("; "::concat).orElse("");
      throw failure(e, text -> text + remedy);
    }
  }

  private WampClient connect() {
    ClientConfig.Builder builder = builder();
    boolean negotiates = connection.urls().stream().allMatch(url -> url.startsWith("ws"));
    if (negotiates && connection.serializer() == null) {
      // Stored payloads can have integers beyond 64 bits, which MessagePack cannot carry.
      builder.serializers(SerializerFormat.CBOR, SerializerFormat.MSGPACK, SerializerFormat.JSON);
    }
    return connection.connecting(builder).join();
  }

  /**
   * The URL in the data directory can be stale, so it is tried only after the default address has
   * failed. It gets no other login than the token from the same directory.
   */
  private WampClient connectToLocalNode() {
    try {
      return connectWithToken();
    } catch (CompletionException e) {
      if (connection.saysWhere() || !connection.isDefault()) {
        throw e;
      }
      connection.connectTo(
          NodeUrl.findLocal(folder())
              .filter(url -> !connection.urls().contains(url))
              .orElseThrow(() -> e));
      return connectWithToken();
    }
  }

  /** A token is valid for one login, so a concurrent command can use it first. */
  private WampClient connectWithToken() {
    for (int attempt = 1; ; attempt++) {
      String tried = token();
      try {
        return connect();
      } catch (CompletionException e) {
        // The node writes a new token just before it accepts it, which the first retry covers.
        boolean mayHaveLostRace = attempt == 1 || !Objects.equals(tried, token());
        if (!(e.getCause() instanceof AbortException)
            || !mayHaveLostRace
            || attempt == TOKEN_ATTEMPTS) {
          throw e;
        }
        LockSupport.parkNanos(ThreadLocalRandom.current().nextLong(TOKEN_PAUSE.toNanos()));
      }
    }
  }

  private Path folder() {
    return node == null ? data : data.resolve(node);
  }

  /** Returns the current bootstrap token, or null if it cannot be read. */
  private @Nullable String token() {
    try {
      return Files.readString(folder().resolve(BOOTSTRAP_FILE)).strip();
    } catch (IOException _) {
      return null;
    }
  }

  /** Converts an error to JSON for scripts, or to an explanation for people. */
  private CommandFailure failure(CompletionException failed, UnaryOperator<String> explanation) {
    return switch (failed.getCause()) {
      case WampException error when !json -> {
        String text = error.args().isEmpty() ? "" : String.valueOf(error.args().getFirst());
        yield new CommandFailure("starling: " + explanation.apply(text) + " (" + error.uri() + ")");
      }
      case ConnectionException lost when !json ->
          new CommandFailure(
              "starling: " + ConnectionTrouble.explain(lost, connection.isDefault()));
      case CommandFailure explained -> explained;
      case null -> Replies.failure(failed);
      case Throwable cause -> Replies.failure(cause);
    };
  }

  /** A session that calls procedures. */
  public final class Session implements AutoCloseable {
    private final RequestSession client;
    private final Progress progress = new Progress(terminal);
    private final Set<String> told = new HashSet<>();
    private final Map<IdPrefix, Object> wholeIds = new HashMap<>();
    private @Nullable String task;
    private @Nullable Object next;
    private @Nullable Consumer<String> steps;
    private int refusals;

    private Session(RequestSession client) {
      this.client = client;
    }

    /** Sets the progress label of the next calls. The default is the procedure's name. */
    public void says(String text) {
      task = text;
    }

    /** Prints each new step that the next calls report as a progressive result. */
    public void showsSteps() {
      Set<String> shown = ConcurrentHashMap.newKeySet();
      steps =
          step -> {
            if (shown.add(step)) {
              if (terminal.isWatched()) {
                terminal.showProgress("");
              }
              terminal.complain("starling: " + step);
            }
          };
    }

    /** Counts the results so far that warned of a refused change, including previews. */
    public int refusals() {
      return refusals;
    }

    /** Logs progress if standard error is not a terminal. */
    public void logs() {
      progress.log();
    }

    /** Calls a procedure, and returns its first value, or null. */
    public @Nullable Object call(String procedure, List<?> args, Map<String, ?> kwargs) {
      return call(procedure, args, kwargs, text -> text);
    }

    /**
     * Calls a procedure, and returns its first value, or null.
     *
     * @param explanation rewrites the text of an error or a warning for people
     */
    public @Nullable Object call(
        String procedure, List<?> args, Map<String, ?> kwargs, UnaryOperator<String> explanation) {
      Object value = step(procedure, args, kwargs, explanation);
      progress.clear();
      return value;
    }

    /** Like {@code call}, but leaves the progress line on the screen for further calls. */
    public @Nullable Object step(
        String procedure, List<?> args, Map<String, ?> kwargs, UnaryOperator<String> explanation) {
      CallRequest request = request(procedure, args, kwargs);
      Consumer<String> listener = steps;
      if (listener != null) {
        request =
            request.withProgress(
                step -> step.args().forEach(text -> listener.accept(String.valueOf(text))));
      }
      try {
        CallResult result = progress.await(send(request), task == null ? procedure : task);
        if (result.kwargs().containsKey("durability")) {
          progress.clear();
          terminal.complain(
              "starling: the change was applied, but so far only on the node that you"
                  + " contacted, because too few other nodes are reachable");
        }
        warn(result, explanation);
        if (result.kwargs().containsKey("refused")) {
          refusals++;
        }
        next = result.kwargs().get(Pages.NEXT);
        List<?> values = result.args();
        return values.isEmpty() ? null : values.getFirst();
      } catch (CompletionException e) {
        throw failure(e, explanation);
      }
    }

    private CompletableFuture<CallResult> send(CallRequest request) {
      CompletableFuture<CallResult> reply =
          client
              .call(request)
              .exceptionallyCompose(failure -> retryWithoutInherited(request, failure));
      Duration timeout = timeout();
      return timeout == null
          ? reply
          : new AnswerWatch(timeout, () -> client.call(CallRequest.to("starling.alarm.list")))
              .watch(reply);
    }

    /** A node of an earlier version lists only a realm's own rules. */
    private CompletableFuture<CallResult> retryWithoutInherited(
        CallRequest request, Throwable failure) {
      Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
      Map<String, @Nullable Object> kwargs = new LinkedHashMap<>(request.kwargs());
      return kwargs.remove(InheritedRules.KEYWORD) != null
              && cause instanceof WampException error
              && error.args().toString().contains("unknown keyword " + InheritedRules.KEYWORD)
          ? client.call(request.withKwargs(kwargs))
          : CompletableFuture.failedFuture(failure);
    }

    private CallRequest request(String procedure, List<?> args, Map<String, ?> kwargs) {
      List<@Nullable Object> values = new ArrayList<>(args);
      values.replaceAll(value -> resolved(value, args));
      Map<String, @Nullable Object> keywords = new LinkedHashMap<>(kwargs);
      keywords.replaceAll((_, value) -> resolved(value, args));
      return CallRequest.to("starling." + procedure).withArgs(values).withKwargs(keywords);
    }

    /** A prefix is looked up once, so that all calls of a command are about the same object. */
    private @Nullable Object resolved(@Nullable Object value, List<?> args) {
      return value instanceof IdPrefix prefix
          ? wholeIds.computeIfAbsent(prefix, _ -> prefix.resolve(this, args))
          : value;
    }

    private void warn(CallResult result, UnaryOperator<String> explanation) {
      if (result.kwargs().get("warnings") instanceof List<?> warnings) {
        progress.clear();
        warnings.stream()
            .map(warning -> explanation.apply(String.valueOf(warning)))
            .filter(told::add)
            .forEach(warning -> terminal.complain("starling: warning: " + warning));
      }
    }

    /** Streams a call's progressive results, until it ends or standard output is closed. */
    public void follow(
        String procedure,
        List<?> args,
        Map<String, ?> kwargs,
        Consumer<@Nullable Object> listener) {
      CompletableFuture<@Nullable Object> end =
          client
              .call(
                  request(procedure, args, kwargs)
                      .withProgress(told -> told.args().forEach(listener)))
              .thenApply(
                  result -> {
                    warn(result, text -> text);
                    return null;
                  });
      terminal.onUnread(() -> end.complete(null));
      try {
        end.join();
      } catch (CompletionException e) {
        throw failure(e, text -> text);
      }
    }

    /** Calls a procedure that changes realms or previews changes, and pages through the diff. */
    public void differences(
        String procedure,
        List<?> args,
        Map<String, ?> kwargs,
        UnaryOperator<String> explanation,
        Consumer<List<?>> listener) {
      Map<String, Object> limited = new LinkedHashMap<>(kwargs);
      limited.put("limit", Listing.PART);
      Object part = call(procedure, args, limited, explanation);
      while (part instanceof List<?> some && !some.isEmpty()) {
        listener.accept(some);
        part =
            some.size() < Listing.PART
                ? null
                : call("realm.differences", List.of(), Map.of("limit", Listing.PART));
      }
    }

    /** Returns a paged listing of a procedure's objects. */
    public Listing list(
        String procedure, List<?> args, Map<String, ?> kwargs, @Nullable String name) {
      return new Listing(
          (limit, after) -> {
            Map<String, @Nullable Object> page = new LinkedHashMap<>(kwargs);
            page.putAll(given("limit", limit, "after", after));
            return call(procedure, args, page) instanceof List<?> part ? part : List.of();
          },
          name,
          kwargs.get("limit") instanceof Number limit ? limit.longValue() : Long.MAX_VALUE,
          kwargs.get("after"));
    }

    /** Reads all pages of a list whose results name the {@code next} one. */
    void readPages(String procedure, List<?> args, Consumer<List<?>> pages) {
      Object next = null;
      try {
        do {
          CallRequest request =
              request(
                  procedure, args, given(Pages.PAGED, true, "limit", Listing.PART, "after", next));
          CallResult page = progress.await(send(request), procedure);
          pages.accept((List<?>) Objects.requireNonNull(page.args().getFirst()));
          next = page.kwargs().get(Pages.NEXT);
        } while (next != null);
      } catch (CompletionException e) {
        throw failure(e, text -> text);
      }
    }

    /** Returns the names of all realms. */
    public List<String> realms() {
      List<String> all = new ArrayList<>();
      list("realm.list", List.of(), Map.of(), "uri")
          .forEachRemaining(
              part ->
                  part.forEach(realm -> all.add(String.valueOf(((Map<?, ?>) realm).get("uri")))));
      return all;
    }

    @Override
    public void close() {
      progress.clear();
      PageOptions.suggest(terminal, next);
      client.close();
    }
  }

  /**
   * Calls a procedure and prints its result, if any: a list as a table, an object as lines.
   *
   * @param columns the table's columns; empty for the keys of its rows
   */
  public int run(String procedure, List<?> args, Map<String, ?> kwargs, String... columns) {
    try (Session session = session()) {
      print(session.call(procedure, args, kwargs), columns);
    }
    return ExitCode.DONE;
  }

  /** Runs a procedure without keyword arguments. */
  public int run(String procedure, List<?> args, String... columns) {
    return run(procedure, args, Map.of(), columns);
  }

  /**
   * Calls a list procedure page by page, and prints the pages as they arrive.
   *
   * @param kwargs the list's keywords, including {@code limit} and {@code after}
   * @param name the key of an object's name; null if objects have no name
   */
  public int list(
      String procedure,
      List<?> args,
      Map<String, ?> kwargs,
      @Nullable String name,
      String... columns) {
    try (Session session = session()) {
      Rows rows = rows(columns);
      Listing listing = session.list(procedure, args, kwargs, name);
      listing.printOn(terminal, rows::add);
      rows.end();
      PageOptions.suggest(terminal, listing.rest());
    }
    return ExitCode.DONE;
  }

  /** Adds the keyword for inherited rules, unless a script reads the output. */
  public Map<String, Object> withInherited(Map<String, Object> kwargs) {
    Map<String, Object> all = new LinkedHashMap<>(kwargs);
    if (!json) {
      all.put(InheritedRules.KEYWORD, true);
    }
    return all;
  }

  /** Returns a streaming printer for rows. */
  public Rows rows(String... columns) {
    return new Rows(terminal, json, columns);
  }

  public void print(@Nullable Object result, String... columns) {
    if (json) {
      terminal.print(Json.write(result));
    } else if (result instanceof List<?> rows && rows.stream().allMatch(Map.class::isInstance)) {
      Table.of(terminal.width(), rows, columns).forEach(terminal::print);
    } else if (result instanceof List<?> values) {
      values.forEach(value -> terminal.print(Table.text(value)));
    } else if (result instanceof Map<?, ?> object) {
      Table.of(terminal.width(), object).forEach(terminal::print);
    } else if (result != null) {
      terminal.print(Table.text(result));
    }
  }

  public boolean isJson() {
    return json;
  }

  /** Returns the first line of a file, or of standard input for {@code -}. */
  public String secretIn(Path file) {
    return connection.secretIn(file);
  }

  /** Builds a map from names and values, omitting nulls and empty lists. */
  public static Map<String, Object> given(@Nullable Object... namesAndValues) {
    Map<String, Object> given = new LinkedHashMap<>();
    for (int i = 0; i < namesAndValues.length; i += 2) {
      Object value = namesAndValues[i + 1];
      boolean isEmpty = value instanceof List<?> list && list.isEmpty();
      if (value != null && !isEmpty) {
        given.put(String.valueOf(namesAndValues[i]), value);
      }
    }
    return given;
  }
}
