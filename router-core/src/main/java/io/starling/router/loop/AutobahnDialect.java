package io.starling.router.loop;

import io.starling.wamp.message.Error;
import io.starling.wamp.message.ErrorDetails;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.EventDetails;
import io.starling.wamp.message.Invocation;
import io.starling.wamp.message.InvocationDetails;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Passthru;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.Result;
import io.starling.wamp.message.ResultDetails;
import io.starling.wamp.message.Revocation;
import io.starling.wamp.message.Unregistered;
import io.starling.wamp.message.Unsubscribed;
import io.starling.wamp.serializer.PayloadReader;
import io.starling.wamp.serializer.Serializers;
import io.starling.wamp.serializer.ValueBound;
import io.starling.wamp.uri.Uri;
import io.starling.wamp.uri.UriRule;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * Rewrites the messages that Autobahn for Python needs in another form. It is the client that
 * announces {@code payload_transparency}.
 *
 * <p>Autobahn closes its connection if it cannot parse a message. An encrypted payload therefore
 * keeps its passthru form unless Autobahn accepts every part of it.
 *
 * <p>Threads: belongs to one loop.
 */
final class AutobahnDialect {

  private final PayloadReader payloads = new PayloadReader(Serializers.NESTING_LIMIT);

  /** Returns a message as Autobahn needs it, which is usually the message itself. */
  Message translate(Message message) {
    return switch (message) {
      case Event m when m.details().passthru() != null ->
          bare(m, m.details().passthru(), (passthru, payload) -> with(m, passthru, payload));
      case Invocation m when m.details().passthru() != null ->
          bare(m, m.details().passthru(), (passthru, payload) -> with(m, passthru, payload));
      case Result m when m.details().passthru() != null ->
          bare(
              m,
              m.details().passthru(),
              (passthru, payload) ->
                  new Result(
                      m.request(), ResultDetails.of(m.details().progress(), passthru), payload));
      case Error m when m.details().passthru() != null ->
          bare(
              m,
              m.details().passthru(),
              (passthru, payload) ->
                  new Error(
                      m.requestType(), m.request(), ErrorDetails.of(passthru), m.error(), payload));
      case Unregistered m when m.revocation() != null ->
          new Unregistered(m.request(), withUri(m.revocation(), "wamp.error.unregistered"));
      case Unsubscribed m when m.revocation() != null ->
          new Unsubscribed(m.request(), withUri(m.revocation(), "wamp.error.unsubscribed"));
      default -> message;
    };
  }

  private Message bare(
      Message message, Passthru passthru, BiFunction<Passthru, Payload, Message> rewrite) {
    if (!passthru.isValidEncryption()) {
      return message;
    }
    try {
      List<Object> args =
          payloads.args(message.payload(), new ValueBound(2L * message.payload().size() + 1024));
      return args.size() == 1 && args.getFirst() instanceof byte[] bytes && bytes.length > 0
          ? rewrite.apply(passthru.bare(), Payload.of(List.of(bytes), Map.of()))
          : message;
    } catch (ProtocolViolation _) {
      return message; // It has many values, and so is not one binary value.
    }
  }

  private static Event with(Event event, Passthru passthru, Payload payload) {
    EventDetails details = event.details().withPassthru(passthru);
    return new Event(event.subscription(), event.publication(), details, payload);
  }

  private static Invocation with(Invocation invocation, Passthru passthru, Payload payload) {
    InvocationDetails details = invocation.details().withPassthru(passthru);
    return new Invocation(invocation.request(), invocation.registration(), details, payload);
  }

  /** The specification allows any string as the reason, but Autobahn accepts only a URI. */
  private static Revocation withUri(Revocation revocation, String fallback) {
    String reason = revocation.reason();
    return reason == null || Uri.of(reason).isValid(UriRule.LOOSE)
        ? revocation
        : new Revocation(revocation.id(), fallback);
  }
}
