package io.starling.connectors.call;

import io.netty.channel.EventLoop;
import io.starling.connectors.document.Connector;
import io.starling.connectors.document.Login;
import io.starling.connectors.document.Procedure;
import io.starling.connectors.oauth.AccessTokens;
import io.starling.connectors.oauth.TokenEndpoint;
import io.starling.kit.Messaging;
import io.starling.kit.document.Document;
import io.starling.kit.http.Unreachable;
import io.starling.kit.http.Upstreams;
import io.starling.kit.report.Evidence;
import io.starling.kit.report.LossCause;
import io.starling.kit.report.Losses;
import io.starling.kit.report.Status;
import io.starling.kit.report.Subject;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.Reservation;
import io.starling.router.port.ServiceCall;
import io.starling.router.port.Services.Service;
import io.starling.security.authentication.LoginSecret;
import io.starling.settings.Secret;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.text.FailureText;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** One version of a connector on this node: its connections, its login and its breaker. */
public final class RunningConnector implements AutoCloseable {

  private static final LossCause PAUSED =
      LossCause.live(
          "paused", "the connector was paused", "resume it with starling connector resume");
  private static final LossCause BUSY =
      LossCause.live(
          "concurrency",
          "the connector had too many calls in flight",
          "raise its concurrency, or speed up the service");
  private static final LossCause FULL =
      LossCause.live(
          "memory",
          "the connector's requests in flight used up its share of the memory budget",
          "speed up the service, lower its timeout, or raise limits.memory-budget");
  private static final LossCause UNREACHABLE =
      LossCause.live("unreachable", "the service was unreachable", "see starling connector status");

  private static final Set<Long> LOGIN_REFUSALS = Set.of(401L, 403L);
  private static final long TOO_MANY_REQUESTS = 429;

  private static final int CAUSES_MAX = 5;

  /** An issuer's error description can be of any length. */
  private static final int MESSAGE_MAX = 1_000;

  /** Only tokens are buffered by the client itself. */
  private static final int TOKEN_RESPONSE_MAX = 64 << 10;

  private final Document<Connector> document;
  private final Losses losses;
  private final LoginSecret loginSecret;
  private final Messaging messaging;
  private final CallCounts counts;
  private final RequestShare share;
  private final ConnectorSecrets secrets;
  private final Upstreams client;
  private final Map<Uri, Service> services = new ConcurrentHashMap<>();
  private final Map<Uri, Upstreams> operations = new ConcurrentHashMap<>();
  private final @Nullable AccessTokens tokens;

  /**
   * Prepares a connector, without connecting. The counts, the share and the sent tokens come from
   * its earlier versions.
   */
  public RunningConnector(
      Document<Connector> document,
      Losses losses,
      LoginSecret loginSecret,
      Messaging messaging,
      CallCounts counts,
      RequestShare share,
      List<Secret> sentTokens) {
    this.share = share;
    this.document = document;
    this.losses = losses;
    this.loginSecret = loginSecret;
    this.messaging = messaging;
    this.counts = counts;
    this.secrets = new ConnectorSecrets(document(), sentTokens);
    this.client =
        new Upstreams(
            document().tls().apply(messaging.outbound()),
            TOKEN_RESPONSE_MAX,
            messaging.tracer(),
            Upstreams.Outage.NO_RESPONSE);
    this.tokens =
        document().login() instanceof Login.OAuth2 login
            ? new AccessTokens(
                new TokenEndpoint(login.client(), document.realm(), client, messaging::loop)
                    ::request,
                System::nanoTime)
            : null;
  }

  /** Returns the handler of one of the connector's procedures. */
  public Service service(Procedure procedure) {
    return services.computeIfAbsent(procedure.uri(), _ -> newService(procedure));
  }

  private Service newService(Procedure procedure) {
    Binding binding =
        procedure.isWebhook()
            ? new WebhookBinding(document, procedure, loginSecret, secrets, counts.attempts())
            : new OperationBinding(procedure, secrets);
    return new Service() {
      @Override
      public void handle(ServiceCall call) {
        if (admit(call, procedure)) {
          new ConnectorCall(RunningConnector.this, binding, procedure, call).start();
        }
      }

      @Override
      public boolean isInternal() {
        return procedure.isWebhook();
      }

      @Override
      public boolean isConnector() {
        return !procedure.isWebhook() && !document.isPaused();
      }
    };
  }

  private boolean admit(ServiceCall call, Procedure procedure) {
    if (!document.isPaused() && counts.begin(document().limits().concurrency())) {
      return true;
    }
    LossCause cause = document.isPaused() ? PAUSED : BUSY;
    if (!procedure.isWebhook()) { // A webhook's event waits in its history.
      losses.count(subject(), cause, 1);
    }
    call.decline(WampUris.UNAVAILABLE, cause.text());
    return false;
  }

  /** Declines an admitted call whose request exceeds the connector's share. */
  void declineForMemory(ServiceCall call, Procedure procedure) {
    counts.failed();
    if (!procedure.isWebhook()) {
      losses.count(subject(), FULL, 1);
    }
    call.decline(WampUris.UNAVAILABLE, FULL.text());
  }

  /** Declines a webhook's admitted call, so that its event uses up no attempt. */
  void postpone(ServiceCall call, Unreachable cause) {
    counts.postponed();
    call.decline(WampUris.UNAVAILABLE, redact(FailureText.of(cause)));
  }

  /** Counts the end of a call that was admitted. */
  void ended(@Nullable Failure failure) {
    if (failure == null) {
      counts.succeeded();
      return;
    }
    boolean isUnsent = "no".equals(failure.kwargs().get("dispatched"));
    boolean isOutage = isUnsent && failure.error().equals(WampUris.UNAVAILABLE);
    // A webhook's consumer retries, so nothing is lost yet.
    if (isOutage && !isWebhook()) {
      losses.count(subject(), UNREACHABLE, 1);
    }
    boolean isCallersOwn = (isUnsent && !isOutage) || failure.error().equals(WampUris.CANCELED);
    if (isCallersOwn) { // Such errors can quote arguments, and say nothing about the service.
      counts.failed();
    } else {
      counts.failed(
          redact(String.valueOf(failure.getMessage())),
          isOutage ? CallCounts.Meaning.UNREACHABLE : meaning(failure));
    }
  }

  private boolean isWebhook() {
    return document().procedures().getFirst().isWebhook();
  }

  private boolean isFromWorkingService(long status) {
    return isWebhook()
        ? WebhookBinding.isFromWorkingReceiver((int) status)
        : status / 100 == 4 && !LOGIN_REFUSALS.contains(status);
  }

  private CallCounts.Meaning meaning(Failure failure) {
    if (failure.kwargs().get("status") instanceof Long code && code == TOO_MANY_REQUESTS) {
      return CallCounts.Meaning.THROTTLED;
    }
    boolean isAboutTheCall =
        failure.kwargs().get("status") instanceof Long status
            ? isFromWorkingService(status)
            : failure.error().equals(WampUris.PAYLOAD_SIZE_EXCEEDED);
    return isAboutTheCall ? CallCounts.Meaning.REFUSED : CallCounts.Meaning.FAILED;
  }

  /** Only a consumer calls a webhook's procedure, and its status needs the whole cause. */
  void answer(ServiceCall call, Procedure procedure, Failure failure) {
    String text =
        procedure.isWebhook() ? String.valueOf(failure.getMessage()) : failure.callerText();
    call.error(failure.error(), List.of(redact(text)), failure.kwargs());
  }

  private String redact(String text) {
    String hidden = secrets.ofErrors().hide(text);
    return hidden.length() <= MESSAGE_MAX ? hidden : hidden.substring(0, MESSAGE_MAX) + "...";
  }

  /** Returns the connector's state on this node. */
  public Status status() {
    List<String> lost = new ArrayList<>();
    client.lost().forEach((service, cause) -> lost.add(service + " is unreachable: " + cause));
    operations.forEach(
        (uri, own) -> own.lost().values().forEach(cause -> lost.add(silence(uri) + cause)));
    Evidence evidence = new Evidence().paused(document.isPaused()).items(counts.inFlight());
    lost.stream().limit(CAUSES_MAX).forEach(evidence::obstacle);
    if (lost.isEmpty()) { // Otherwise the latest call would repeat one of these causes.
      evidence.partner(counts.service());
    }
    return evidence.statusOf(subject());
  }

  private String silence(Uri procedure) {
    return document().webhook() == null
        ? procedure + " gets no response: "
        : "the receiver does not respond: ";
  }

  /** Returns the connector's name in reports. */
  public Subject subject() {
    return new Subject(document.realm(), "connector", document.id());
  }

  /** Returns the counts of this node's calls. */
  public CallCounts counts() {
    return counts;
  }

  /** Returns the memory of this node's requests. */
  public RequestShare share() {
    return share;
  }

  /** Returns the latest OAuth tokens that this node has sent. */
  public List<Secret> sentTokens() {
    return secrets.tokens();
  }

  /** Returns the parsed document. */
  public Connector document() {
    return document.content();
  }

  ConnectorSecrets secrets() {
    return secrets;
  }

  Uri realm() {
    return document.realm();
  }

  /** Returns the client of one procedure, which has a circuit breaker of its own. */
  Upstreams client(Procedure procedure) {
    return operations.computeIfAbsent(procedure.uri(), _ -> client.forOperation());
  }

  /** Returns a client whose failure opens no breaker of the connector, and raises no alarm. */
  Upstreams clientForTest() {
    return client.withOwnBreakers();
  }

  @Nullable AccessTokens tokens() {
    return tokens;
  }

  EventLoop loop() {
    return messaging.loop();
  }

  Reservation reserve() {
    return messaging.budget().account(document.realm(), MemoryHolder.CONNECTORS).open();
  }

  /** Closes the idle connections. Calls in flight finish with this version. */
  @Override
  public void close() {
    client.close();
  }
}
