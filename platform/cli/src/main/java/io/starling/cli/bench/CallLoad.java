package io.starling.cli.bench;

import io.starling.client.CallRequest;
import io.starling.client.CallResult;
import io.starling.client.RegisterRequest;
import io.starling.client.Registration;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.wamp.message.InvocationPolicy;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.SerializerFormat;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * A load of calls. Either each caller keeps a fixed number in flight, or all callers together call
 * at a fixed rate.
 *
 * <p>Callee i registers the procedures i, i + callees and so on. If there are fewer procedures than
 * callees, callees share them round-robin. Callers are assigned procedures in the same way. A
 * result is as long as the call's payload.
 */
public final class CallLoad extends WindowedLoad {

  /** The maximum number of calls in flight per caller, at a fixed rate. */
  private static final int PACED_WINDOW = 1 << 16;

  /**
   * The parameters of the load.
   *
   * @param scenario its name
   * @param prefix the URI prefix of the procedures
   * @param callers the number of caller sessions, at least 1
   * @param callees the number of callee sessions, at least 1
   * @param procedures the number of procedures, at least 1
   * @param window the calls in flight per caller, if there is no rate
   * @param perSecond the total rate of all callers; 0 for none
   * @param payloadBytes the length of the only argument, and of the result
   * @param callerFormats the callers' serializers, used in turn; empty if the router chooses
   * @param calleeFormats the callees' serializers, used in turn; empty if the router chooses
   * @param count the number of calls; 0 for no limit
   */
  public record Settings(
      String scenario,
      String prefix,
      int callers,
      int callees,
      int procedures,
      int window,
      double perSecond,
      int payloadBytes,
      List<SerializerFormat> callerFormats,
      List<SerializerFormat> calleeFormats,
      long count) {}

  private final Settings settings;
  private final List<Caller> callers = new ArrayList<>();
  private List<WampClient> callees = List.of();

  /** Takes ownership of {@code sessions}. */
  public CallLoad(Settings settings, Sessions sessions) {
    super(sessions, settings.payloadBytes(), settings.count());
    this.settings = settings;
  }

  @Override
  public String scenario() {
    return settings.scenario();
  }

  @Override
  public String operations() {
    return "calls";
  }

  @Override
  public int messagesPerOperation() {
    return 2;
  }

  @Override
  public Map<String, Object> settings() {
    Map<String, Object> all = new LinkedHashMap<>();
    all.put("callers", settings.callers());
    all.put("callees", settings.callees());
    all.put("procedures", settings.procedures());
    if (isPaced()) {
      all.put("rate", settings.perSecond());
    } else {
      all.put("window", settings.window());
    }
    all.put("payload_bytes", settings.payloadBytes());
    all.put("serializers", Formats.of(callers.stream().map(caller -> caller.client).toList()));
    all.put("callee_serializers", Formats.of(callees));
    return all;
  }

  @Override
  public void open() {
    callees = sessions.open(settings.callees(), settings.calleeFormats());
    register();
    List<WampClient> clients = sessions.open(settings.callers(), settings.callerFormats());
    int window = isPaced() ? PACED_WINDOW : settings.window();
    for (int i = 0; i < clients.size(); i++) {
      List<CallRequest> requests =
          share(i, settings.callers(), settings.procedures())
              .mapToObj(procedure -> CallRequest.to(procedure(procedure)).withArgs(text))
              .toList();
      callers.add(new Caller(i, clients.get(i), requests, new Window(window, 1)));
    }
  }

  private boolean isPaced() {
    return settings.perSecond() > 0;
  }

  private void register() {
    boolean shared = settings.procedures() < settings.callees();
    InvocationPolicy policy = shared ? InvocationPolicy.ROUNDROBIN : InvocationPolicy.SINGLE;
    Payload answer = Payload.of(text);
    List<CompletableFuture<Registration>> asked = new ArrayList<>();
    for (int i = 0; i < callees.size(); i++) {
      WampClient callee = callees.get(i);
      share(i, settings.callees(), settings.procedures())
          .mapToObj(procedure -> RegisterRequest.of(procedure(procedure)).withInvoke(policy))
          .forEach(request -> asked.add(callee.register(request, _ -> answer)));
    }
    asked.forEach(Sessions::await);
  }

  private String procedure(int number) {
    return settings.prefix() + ".procedure." + number;
  }

  @Override
  public void begin() {
    running = true;
    if (isPaced()) {
      sessions.scheduler().execute(new Paced()::callWhatIsDue);
    } else {
      callers.forEach(Caller::fill);
    }
  }

  @Override
  public void expire(long beforeNanos) {
    for (Caller caller : callers) {
      for (Window.Loss loss : caller.window.expire(beforeNanos)) {
        tally.lost(
            1,
            "call "
                + loss.number()
                + " of caller "
                + caller.index
                + ": the result did not arrive in time");
        budget.ended(1);
      }
      if (!isPaced()) {
        caller.fill();
      }
    }
  }

  @Override
  public int underWay() {
    return callers.stream()
        .filter(caller -> !caller.isCutOff)
        .mapToInt(caller -> caller.window.size())
        .sum();
  }

  private final class Caller extends Sender {
    private final List<CallRequest> requests;

    Caller(int index, WampClient client, List<CallRequest> requests, Window window) {
      super(index, client, window);
      this.requests = requests;
    }

    @Override
    void send(long ticket) {
      CallRequest request = requests.get((int) (Window.number(ticket) % requests.size()));
      CompletableFuture<?> _ =
          client.call(request).whenComplete((result, failure) -> ended(ticket, result, failure));
    }

    private void ended(long ticket, @Nullable CallResult result, @Nullable Throwable failure) {
      boolean isOurs;
      if (result != null) {
        isOurs = answered(ticket, result);
      } else {
        isOurs = window.giveUp(ticket);
        failed(isOurs, ticket, failure);
      }
      if (isOurs) {
        budget.ended(1);
      }
      if (!isPaced()) {
        fill();
      }
    }

    private boolean answered(long ticket, CallResult result) {
      long arrival = window.arrived(ticket, 0, System.nanoTime());
      if (arrival == Window.UNEXPECTED) {
        tally.unexpected();
        return false;
      }
      if (result.value() instanceof String answer && answer.length() == text.length()) {
        tally.latencies().record(Window.latencyNanos(arrival));
      } else {
        tally.failed(
            Tally.WRONG_PAYLOAD, "a call's result did not come from the benchmark's callee");
      }
      return true;
    }

    private void failed(boolean isOurs, long ticket, @Nullable Throwable failure) {
      if (failure instanceof WampException error) {
        tally.failed(error);
        return;
      }
      if (isOurs) {
        tally.lost(
            1, "call " + Window.number(ticket) + " of caller " + index + ": the session ended");
      }
      cutOff();
    }
  }

  /** Calls at a fixed rate, rotating through the callers. Confined to one event loop. */
  private final class Paced {
    private final Pacer pacer = new Pacer(settings.perSecond(), System.nanoTime());
    private int next;

    void callWhatIsDue() {
      while (running && pacer.isDue(System.nanoTime())) {
        long due = pacer.take();
        Caller caller = callers.get(next++ % callers.size());
        tally.sendDelays().record(System.nanoTime() - due);
        if (!caller.isCutOff && caller.window.size() == PACED_WINDOW) {
          tally.failed(Tally.NOT_SENT, PACED_WINDOW + " calls of one caller were still unanswered");
        } else if (!caller.isCutOff && !caller.sendOnce(due)) {
          return;
        }
      }
      if (running) {
        long delay = Math.max(0, pacer.dueNanos() - System.nanoTime());
        Object _ = sessions.scheduler().schedule(this::callWhatIsDue, delay, TimeUnit.NANOSECONDS);
      }
    }
  }
}
