package io.starling.administration;

import static io.starling.administration.AdminProcedure.ofRealm;
import static io.starling.administration.Argument.duration;
import static io.starling.administration.Argument.flag;
import static io.starling.administration.Argument.number;
import static io.starling.administration.Argument.text;

import io.starling.router.memory.ValueSize;
import io.starling.router.port.CallOutcome;
import io.starling.router.port.MemoryBudget;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.Reservation;
import io.starling.router.port.ServiceCall;
import io.starling.security.directory.Realm;
import io.starling.security.model.DynamicAuthenticator;
import io.starling.wamp.serializer.ValueCodec;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The procedures {@code starling.trace}, {@code starling.why.dropped} and {@code
 * starling.why.login}, which show the outcome of messages and logins on all nodes. A realm's
 * administrators see that realm. The master realm's see all realms, or the one that they name.
 *
 * <p>Threads: safe for all. A trace keeps its thread until it ends.
 */
final class TraceProcedures {

  private static final Uri PASSAGES = Uri.of("starling.nodes.trace");
  static final Uri LOSSES = Uri.of("starling.nodes.losses");
  static final Uri LOGINS = Uri.of("starling.nodes.refused_logins");

  /** A grant for this URI allows a caller to see payloads. */
  static final Uri PAYLOADS = Uri.of("starling.trace.payload");

  /** The allowed filters. Aliases accept any keyword, and others must not reach other nodes. */
  private static final List<String> FILTERS =
      List.of("uri", "user", "session", "address", "payload");

  private static final int TURNS_PER_SECOND = 2;

  /** The default duration and the message limit of a trace without progressive results. */
  private static final long SECONDS_UNSEEN = 1;

  private static final int PASSAGES_UNSEEN = 10_000;

  private static final String PASSAGE_SHAPE =
      """
      TraceLine {
        ...Passage {...Loss?, time: integer, node: string | null, realm: string, type: string,
          uri: string | null, from: string | null, to: string, outcome?: string, error?: string,
          step?: string, publication?: integer, request?: integer, ...Payload}?,
        time: integer, node: string | null, left_out?: integer, unreachable?: boolean
      }
      """;

  private static final String LOSS_SHAPE =
      """
      Loss {
        time: integer, node: string | null, realm: string, type: string, uri: string | null,
        match?: string, from: string | null, to: string, to_session?: integer, to_authid?: string,
        cause: string, text: string, remedy: string, number: integer
      }
      """;

  private static final String LOGIN_SHAPE =
      """
      RefusedLogin {
        time: integer, node: string, realm: string, authid: string | null, address: string | null,
        method: string | null, reason: string, text: string, number: integer
      }
      """;

  private final AdminContext context;
  private final MetaApi meta;
  private final Uri masterRealm;
  private final String node;
  private final TraceSettings settings;
  private final TraceSlots slots;
  private final MemoryBudget budget;
  private final Supplier<List<DurableLoss>> durableLosses;
  private final Supplier<List<DurableLoss>> skips;

  /** A latch for each session that has run a trace, released when the session ends. */
  private final Map<Long, CountDownLatch> sessions = new ConcurrentHashMap<>();

  /**
   * Creates the procedures.
   *
   * @param node the name of this node
   */
  TraceProcedures(
      AdminContext context,
      MetaApi meta,
      Uri masterRealm,
      String node,
      TraceSettings settings,
      MemoryBudget budget,
      Supplier<List<DurableLoss>> durableLosses,
      Supplier<List<DurableLoss>> skips) {
    this.durableLosses = durableLosses;
    this.skips = skips;
    this.context = context;
    this.meta = meta;
    this.masterRealm = masterRealm;
    this.node = node;
    this.settings = settings;
    this.slots = new TraceSlots(masterRealm, settings.perRealm());
    this.budget = budget;
  }

  List<AdminProcedure> all() {

    return List.of(
        ofRealm("trace", this::trace)
            .returns(PASSAGE_SHAPE + "[]")
            .keywords(
                text("uri"),
                text("user"),
                number("session"),
                text("address"),
                flag("payload"),
                duration("seconds"))
            .at("GET /trace")
            .at("GET /realms/{realm}/trace"),
        ofRealm("why.dropped", this::dropped)
            .returns(LOSS_SHAPE + "[]")
            .at("GET /dropped")
            .at("GET /realms/{realm}/dropped"),
        ofRealm("why.login", call -> latest(call, LOGINS, List.of()))
            .returns(LOGIN_SHAPE + "[]")
            .at("GET /refused_logins")
            .at("GET /realms/{realm}/refused_logins"));
  }

  /** Stops the traces of a session that has ended. */
  void ended(long session) {
    CountDownLatch end = sessions.remove(session);
    if (end != null) {
      end.countDown();
    }
  }

  /** Returns the call's target realm; null for all realms. */
  private @Nullable String realm(AdminCall call) {
    String realm = call.realm().uri().text();
    boolean isNamed = !call.call().args().isEmpty();
    return isNamed || !call.realm().uri().equals(masterRealm) ? realm : null;
  }

  // -------------------------------------------------------------------------------- traces

  private Object trace(AdminCall call) {
    ServiceCall caller = call.call();
    checkPermissions(call);
    try (TraceSlots.Slot _ = slots.take(caller.realm(), caller.principal().authid());
        Reservation memory = budget.account(caller.realm(), MemoryHolder.TRACES).open()) {
      return trace(call, memory);
    }
  }

  /**
   * Streams messages as progressive results, or returns them at the end if the caller takes none.
   *
   * @param memory is charged for the messages that are kept until the end
   */
  private List<Object> trace(AdminCall call, Reservation memory) {
    ServiceCall caller = call.call();
    Map<String, Object> wanted = wanted(call);
    long longest = settings.time().toSeconds();
    long usual = caller.takesProgress() ? longest : Math.min(SECONDS_UNSEEN, longest);
    long turns = TURNS_PER_SECOND * Math.min(call.secondsKeyword("seconds", usual), longest);
    CountDownLatch end = sessions.computeIfAbsent(caller.session(), _ -> new CountDownLatch(1));
    Publishers publishers = new Publishers();
    TracedLosses ofFeatures = new TracedLosses(durableLosses, wanted);
    SilentNodes silent = new SilentNodes();
    List<Object> all = new ArrayList<>();
    boolean goesOn = true;
    for (long turn = 0; goesOn && turn <= turns; turn++) {
      Answers answers = ask(call, PASSAGES, wanted);
      List<Map<String, @Nullable Object>> passages = publishers.name(passages(answers, wanted));
      passages.addAll(ofFeatures.poll());
      if (turn == turns) {
        passages.addAll(publishers.name(List.of())); // Flush: no later round can name them.
      }
      checkPermissions(call); // After the fetch, so nothing newer than a revocation is shown.
      if (caller.takesProgress()) {
        passages.addAll(silent.changes(answers.silent));
        goesOn = tell(caller, passages);
      } else if (memory.tryResize(memory.bytes() + size(passages))) {
        all.addAll(passages);
        goesOn = all.size() < PASSAGES_UNSEEN;
      } else {
        call.remark(
            List.of(
                "the trace ended early because its memory is used up; use progressive results,"
                    + " or raise limits.memory-budget"));
        goesOn = false;
      }
      goesOn = goesOn && turn < turns && !hasEnded(end);
    }
    return all;
  }

  private static long size(List<Map<String, @Nullable Object>> passages) {
    return passages.stream().mapToLong(ValueSize::of).sum();
  }

  private static boolean hasEnded(CountDownLatch end) {
    try {
      return end.await(1_000 / TURNS_PER_SECOND, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return true;
    }
  }

  /** Starts with an empty result as a heartbeat. Returns false if the caller no longer waits. */
  private static boolean tell(ServiceCall caller, List<Map<String, @Nullable Object>> passages) {
    boolean waits = caller.progress(List.of());
    for (Map<String, @Nullable Object> passage : passages) {
      waits = waits && caller.progress(List.of(passage));
    }
    return waits;
  }

  private Map<String, Object> wanted(AdminCall call) {
    Map<String, Object> wanted = new LinkedHashMap<>();
    for (String filter : FILTERS) {
      Object value = call.call().kwargs().get(filter);
      if (value != null) {
        wanted.put(filter, value);
      }
    }
    if (wanted.get("uri") instanceof String prefix && prefix.endsWith(".")) {
      wanted.put("uri", prefix + "*");
    }
    String realm = realm(call);
    if (realm != null) {
      wanted.put("realm", realm);
    }
    wanted.put("name", UUID.randomUUID().toString());
    wanted.put("lines", Math.max(1L, settings.rate() / TURNS_PER_SECOND));
    return wanted;
  }

  /** Checks the caller's current permissions, which can change while a trace runs. */
  private void checkPermissions(AdminCall call) {
    if (!isGranted(call, call.call().procedure())) {
      throw new AdminException(
          AdminException.NOT_AUTHORIZED, "the trace ended because its grant was revoked");
    }
    if (call.flagKeyword("payload") && !isGranted(call, PAYLOADS)) {
      throw withoutPayloadGrant();
    }
  }

  static AdminException withoutPayloadGrant() {
    return new AdminException(
        AdminException.NOT_AUTHORIZED,
        "showing payloads needs a grant of wamp.call that names " + PAYLOADS + " or its namespace");
  }

  private boolean isGranted(AdminCall call, Uri procedure) {
    Realm own = context.directory().realm(call.call().realm());
    return own != null
        && own.isSecurityEnabled()
        && context.isAdministrator(own, call.call().principal(), procedure);
  }

  /** Returns the messages since the last poll, and a count of those that each node skipped. */
  private List<Map<String, @Nullable Object>> passages(
      Answers answers, Map<String, Object> wanted) {
    List<Map<String, @Nullable Object>> passages = new ArrayList<>();
    for (Part part : answers.parts) {
      passages.addAll(named(part.node, (List<?>) part.values.getFirst()));
      if (part.values.getLast() instanceof Number leftOut && leftOut.longValue() > 0) {
        Map<String, @Nullable Object> remark = new LinkedHashMap<>();
        remark.put("time", System.currentTimeMillis());
        remark.put("node", part.node);
        remark.put("left_out", leftOut);
        passages.add(remark);
      }
    }
    if (wanted.containsKey("payload")) {
      hideLogins(passages);
      passages.replaceAll(ValueCodec::decodeValues); // This node's payloads are still encoded.
    }
    passages.sort(Comparator.comparingLong(TraceProcedures::time));
    return passages;
  }

  /** Removes the payloads of dynamic authenticators, which contain passwords. */
  private void hideLogins(List<Map<String, @Nullable Object>> passages) {
    Set<Object> procedures = new HashSet<>();
    for (Realm realm : context.directory().realms()) {
      for (DynamicAuthenticator authenticator : realm.authenticators()) {
        procedures.add(authenticator.procedure().text());
      }
    }
    for (Map<String, @Nullable Object> passage : passages) {
      if (procedures.contains(passage.get("uri"))) {
        passage.remove("args");
        passage.remove("kwargs");
      }
    }
  }

  // -------------------------------------------------------------------------------- losses

  private Object dropped(AdminCall call) {
    return latest(
        call, LOSSES, Stream.concat(durableLosses.get().stream(), skips.get().stream()).toList());
  }

  /** Returns all nodes' recent entries for the call's realms, the latest first. */
  private Object latest(AdminCall call, Uri remembered, List<DurableLoss> stored) {
    String realm = realm(call);
    Stream<Map<String, @Nullable Object>> recent =
        ask(call, remembered, Map.of()).parts.stream()
            .flatMap(part -> named(part.node, part.values).stream());
    return Stream.concat(recent, stored.stream().map(DurableLoss::view))
        .filter(loss -> realm == null || realm.equals(loss.get("realm")))
        .sorted(Comparator.comparingLong(TraceProcedures::time).reversed())
        .toList();
  }

  // -------------------------------------------------------------------------------- nodes

  /** One node's response. */
  private record Part(String node, List<?> values) {}

  /** The responses of all nodes, and the names of the nodes that gave none. */
  private record Answers(List<Part> parts, List<String> silent) {}

  /** Queries all nodes, and adds a warning for each one that does not answer. */
  private Answers ask(AdminCall call, Uri procedure, Map<String, Object> kwargs) {
    CallOutcome outcome = meta.call(masterRealm, procedure, List.of(), kwargs);
    List<String> silent =
        outcome.kwargs().get("unreachable") instanceof List<?> names
            ? names.stream().map(String::valueOf).toList()
            : List.of();
    call.remark(silent.stream().map(SilentNodes::warning).toList());
    return switch (outcome) {
      case CallOutcome.Result result ->
          new Answers(
              ((List<?>) Objects.requireNonNull(result.args().getFirst()))
                  .stream().map(part -> part((List<?>) part)).toList(),
              silent);
      case CallOutcome.Failure failure -> throw AdminException.of(failure);
    };
  }

  private Part part(List<?> told) {
    return new Part(told.getFirst() instanceof String name ? name : node, (List<?>) told.getLast());
  }

  /** Adds the node's name to each message, after its time. */
  private static List<Map<String, @Nullable Object>> named(String node, List<?> messages) {
    List<Map<String, @Nullable Object>> named = new ArrayList<>();
    for (Object message : messages) {
      Map<String, @Nullable Object> view = new LinkedHashMap<>();
      view.put("time", ((Map<?, ?>) message).get("time"));
      view.put("node", node);
      ((Map<?, ?>) message).forEach((key, value) -> view.put(String.valueOf(key), value));
      named.add(view);
    }
    return named;
  }

  private static long time(Map<String, @Nullable Object> message) {
    return message.get("time") instanceof Number millis ? millis.longValue() : 0;
  }
}
