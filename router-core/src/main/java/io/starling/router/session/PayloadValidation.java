package io.starling.router.session;

import io.starling.router.broker.RetainedWrites;
import io.starling.router.loop.Loop;
import io.starling.router.loop.Peer;
import io.starling.router.port.Authorizer.Action;
import io.starling.router.port.TaskProgress;
import io.starling.router.port.Told;
import io.starling.router.port.Validator;
import io.starling.router.port.Validator.Check;
import io.starling.router.port.Validator.Checks;
import io.starling.router.port.Validator.Input;
import io.starling.router.port.Validator.Part;
import io.starling.router.port.Validator.Verdict;
import io.starling.router.realm.ReservedUris;
import io.starling.router.realm.Rules;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Passthru;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.Yield;
import io.starling.wamp.uri.Uri;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Validates the payloads that a realm's sessions send. It leaves the verdict in {@link
 * Session#verdict}, and {@link RequestRefusals#conforms} applies it once the message has passed the
 * session's other checks.
 *
 * <p>While another thread validates a large payload, the session's later messages wait, so they
 * keep their order.
 *
 * <p>Threads: belongs to one loop.
 */
final class PayloadValidation {

  private final Validator validator;
  private final Rules rules;
  private final Uri realm;

  private record Task(Check check, Uri uri, @Nullable Passthru passthru) {

    Input input(Peer sender, Payload payload) {
      return new Input(uri, payload, passthru != null, sender.party());
    }
  }

  PayloadValidation(Validator validator, Rules rules) {
    this.validator = validator;
    this.rules = rules;
    this.realm = rules.settings().uri();
  }

  /** Returns whether a message waits for its verdict. The session must not be waiting yet. */
  boolean defers(Session session, Message message) {
    session.verdict = null;
    Task task = task(session, message);
    Payload payload = task == null ? null : withoutCheckpoint(session, message);
    if (task == null || payload == null) {
      return false;
    }
    CompletableFuture<Verdict> later = new CompletableFuture<>();
    session.verdict = task.check.validate(task.input(session, payload), later::complete);
    if (session.verdict != null) {
      return false;
    }
    Waiting waiting = Waiting.forValidation(session, message);
    session.waitFor(waiting);
    session.pauseReading();
    Loop loop = session.loop();
    var _ =
        later.thenAccept(verdict -> Loop.postFromOutside(loop, new Validated(waiting, verdict), 0));
    return true;
  }

  /** A task's checkpoint is not part of any contract. Returns null if there is nothing else. */
  private static @Nullable Payload withoutCheckpoint(Session session, Message message) {
    try {
      return message instanceof Yield result
              && result.options().progress()
              && session.participant().isInvokedForTask(result.request())
          ? TaskProgress.of(result.payload(), session.loop().payloads()).output()
          : message.payload();
    } catch (ProtocolViolation _) {
      return message.payload(); // The check reports it.
    }
  }

  /** Validates a testament, which cannot wait because its session has ended. */
  boolean acceptsTestament(Peer testator, Publish testament) {
    Checks checks = validator.of(realm);
    Task task = checks == null ? null : ofEvent(checks, testator, testament);
    return task == null
        || task.check.validateNow(task.input(testator, testament.payload())).error() == null;
  }

  private @Nullable Task task(Session session, Message message) {
    Checks checks = validator.of(realm);
    if (checks == null) {
      return null;
    }
    return switch (message) {
      case Call call ->
          ifAllowed(
              session,
              Action.CALL,
              find(checks, Part.ARGUMENTS, call.procedure(), null, call.options().passthru()));
      case Publish publish -> ofEvent(checks, session, publish);
      case Yield result ->
          find(
              checks,
              result.options().progress() ? Part.PROGRESS : Part.RESULT,
              session.participant().invokedProcedure(result.request()),
              null,
              result.options().passthru());
      case Error error ->
          find(
              checks,
              Part.ERROR,
              session.participant().invokedProcedure(error.request()),
              error.error(),
              error.details().passthru());
      default -> null;
    };
  }

  private @Nullable Task ofEvent(Checks checks, Peer sender, Publish publish) {
    Task task = find(checks, Part.EVENT, publish.topic(), null, publish.options().passthru());
    return task == null
            || removesRetained(sender, publish)
            || RetainedWrites.isRemoval(publish.options())
        ? null
        : ifAllowed(sender, Action.PUBLISH, task);
  }

  private static @Nullable Task find(
      Checks checks,
      Part part,
      @Nullable Uri uri,
      @Nullable Uri error,
      @Nullable Passthru passthru) {
    if (uri == null) {
      return null;
    }
    Check check = checks.find(part, uri, error);
    return check == null || ReservedUris.contain(uri) ? null : new Task(check, uri, passthru);
  }

  /** A sender without permission gets the usual refusal, and learns nothing about the contract. */
  private @Nullable Task ifAllowed(Peer sender, Action action, @Nullable Task task) {
    if (task == null) {
      return null;
    }
    return switch (rules.decide(sender, action, task.uri)) {
      case ALLOW, ASK -> task; // If the authorizer refuses, DynamicRights discards the verdict.
      case DENY -> null;
    };
  }

  /**
   * In MQTT, an empty retained message deletes the topic's retained message. A WAMP client can set
   * the same attribute.
   */
  private static boolean removesRetained(Peer sender, Publish publish) {
    return sender.principal().rights().clientId() != null
        && publish.options().retain()
        && publish.options().attributes().containsKey(Told.MQTT)
        && publish.payload().isEmpty();
  }

  private static final class Validated extends EndOfWait {

    private final Verdict verdict;

    Validated(Waiting waiting, Verdict verdict) {
      super(waiting);
      this.verdict = verdict;
    }

    @Override
    void decided(Session session, @Nullable Message message) {
      session.resumeReading();
      if (message != null) {
        session.verdict = verdict;
        session.handleValidated(message);
      }
    }
  }
}
