package io.starling.router.meta;

import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.ClusterNames;
import io.starling.router.port.Fate;
import io.starling.router.port.Origin;
import io.starling.router.port.Passage;
import io.starling.router.port.Passage.Party;
import io.starling.router.port.Principal;
import io.starling.router.port.ServiceCall;
import io.starling.router.realm.AccessRequest;
import io.starling.router.realm.Inquiry;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.TraceContext;
import io.starling.wamp.message.ValuePayload;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.uri.MatchPolicy;
import io.starling.wamp.uri.Uri;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A call to another module's service, which can answer it from any thread. */
final class ServiceRequest implements ServiceCall {

  private final Uri clusterName;
  private final Rules rules;
  private final long requestId;
  private final Uri procedure;
  private final @Nullable TraceContext trace;
  private final Peer caller;
  private final Origin origin;
  private final ServiceArguments arguments;
  private final MetaCall.Answers answers;
  private final long answerSizeMax;
  private final boolean takesProgress;
  private final CallOptions options;
  private final AtomicBoolean answered = new AtomicBoolean();

  ServiceRequest(
      Uri clusterName,
      Rules rules,
      Call request,
      Peer caller,
      Origin origin,
      ServiceArguments arguments,
      MetaCall.Answers answers) {
    this.clusterName = clusterName;
    this.rules = rules;
    this.requestId = request.request();
    this.procedure = request.procedure();
    this.trace = TraceContext.of(request.options().attributes());
    this.caller = caller;
    this.options = request.options();
    this.origin = origin;
    this.arguments = arguments;
    this.answers = answers;
    this.takesProgress = answers.takesProgress();
    this.answerSizeMax =
        Math.min(caller.link().messageSizeMax(), caller.loop().limits().outboundHard());
  }

  @Override
  public Uri realm() {
    return ClusterNames.realm(clusterName);
  }

  @Override
  public Uri clusterName() {
    return clusterName;
  }

  @Override
  public @Nullable Uri refusal(Action action, Uri uri) {
    if (!rules.isValid(uri, MatchPolicy.EXACT)) {
      return WampUris.INVALID_URI;
    }
    Uri refusal = rules.refusal(caller, action, uri, MatchPolicy.EXACT);
    if (refusal != null && action == Action.CALL && caller.loop().isObserved(realm())) {
      // The service's own error has the service's URI, which a trace of this URI does not match.
      Call refused = new Call(requestId, options, uri, Payload.EMPTY);
      caller
          .loop()
          .tell(new Passage(realm(), uri, refused, caller.party(), Party.ROUTER, Fate.of(refusal)));
    }
    return refusal;
  }

  @Override
  public Uri procedure() {
    return procedure;
  }

  @Override
  public long session() {
    return caller.id();
  }

  @Override
  public Principal principal() {
    return caller.principal();
  }

  @Override
  public Origin origin() {
    return origin;
  }

  @Override
  public @Nullable TraceContext trace() {
    return trace;
  }

  @Override
  public List<@Nullable Object> args() {
    return arguments.args();
  }

  @Override
  public Map<String, @Nullable Object> kwargs() {
    return arguments.kwargs();
  }

  @Override
  public @Nullable String firstString() {
    return arguments.firstString();
  }

  @Override
  public boolean isDisclosedTo(Uri other) {
    return rules.discloses(caller, Action.CALL, other, options.discloseMe());
  }

  @Override
  public @Nullable Payload authorizerQuestion(Uri other) {
    return rules.currentDecision(caller, Action.CALL, other, MatchPolicy.EXACT) == null
        ? null
        : AccessRequest.of(other, options).toArguments(caller.details());
  }

  @Override
  public void authorize(Uri other, long bytes, Consumer<@Nullable Uri> then) {
    Inquiry inquiry =
        Inquiry.of(
            AccessRequest.of(Action.CALL, other),
            () -> bytes + answers.optionBytes(),
            decision -> then.accept(decision.refusal()));
    Loop.postFromOutside(caller.loop(), () -> rules.authorize(caller, inquiry), 0);
  }

  @Override
  public void whenWritable(Runnable action) {
    Loop.postFromOutside(caller.loop(), () -> answers.whenWritable(action), 0);
  }

  @Override
  public CallOptions options() {
    return options;
  }

  @Override
  public boolean isLong() {
    return arguments.isLong();
  }

  @Override
  public long answerSizeMax() {
    return answerSizeMax;
  }

  @Override
  public boolean takesProgress() {
    return takesProgress;
  }

  @Override
  public void onEnd(Runnable action) {
    answers.onEnd(action);
  }

  @Override
  public boolean progress(List<? extends @Nullable Object> results) {
    Payload payload = new ValuePayload(results, Map.of());
    Loop.postFromOutside(
        caller.loop(),
        () -> {
          if (!answers.progress(payload)) {
            answered.set(true);
          }
        },
        0);
    return !answered.get();
  }

  @Override
  public void result(
      List<? extends @Nullable Object> results, Map<String, ? extends @Nullable Object> named) {
    Payload payload = new ValuePayload(results, named);
    answer(() -> answers.result(payload));
  }

  @Override
  public void error(
      Uri error,
      List<? extends @Nullable Object> causes,
      Map<String, ? extends @Nullable Object> named) {
    Payload payload = new ValuePayload(causes, named);
    answer(() -> answers.error(error, payload));
  }

  @Override
  public void decline(Uri error, String text) {
    answer(() -> answers.decline(error, text));
  }

  private void answer(Runnable answer) {
    if (!answered.getAndSet(true)) {
      arguments.forget();
      Loop.postFromOutside(caller.loop(), answer::run, 0);
    }
  }
}
