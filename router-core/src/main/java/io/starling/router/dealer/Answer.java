package io.starling.router.dealer;

import io.starling.wamp.message.Error;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Passthru;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.Result;
import io.starling.wamp.message.ResultDetails;
import io.starling.wamp.message.WampUris;
import io.starling.wamp.message.Yield;
import org.jspecify.annotations.Nullable;

/** A callee's YIELD or ERROR, convertible to the message for the caller. */
sealed interface Answer {

  Message message();

  /** Returns whether more answers follow. */
  boolean progress();

  /** Returns the attributes of payload passthru mode, or null. */
  @Nullable Passthru passthru();

  /** Returns whether the callee is unavailable, so that the call can be rerouted. */
  boolean unavailable();

  /** Returns whether this is the error {@code no_such_procedure}. */
  default boolean unknown() {
    return message() instanceof Error error && error.error().equals(WampUris.NO_SUCH_PROCEDURE);
  }

  /** Returns the payload, borrowed. */
  Payload payload();

  /** Returns whether the callee left before it answered, or canceled the call itself. */
  default boolean isGivenUpBy(@Nullable Callee callee) {
    return message() instanceof Error error
        && (error.error().equals(WampUris.CANCELED)
            || error.error().equals(Departure.of(callee).error()));
  }

  /** Returns the RESULT or ERROR for the caller. */
  Message toMessage(long callRequest);

  /** A result, progressive or final. */
  record Success(Yield message) implements Answer {

    @Override
    public boolean progress() {
      return message.options().progress();
    }

    @Override
    public @Nullable Passthru passthru() {
      return message.options().passthru();
    }

    @Override
    public boolean unavailable() {
      return false;
    }

    @Override
    public Payload payload() {
      return message.payload();
    }

    @Override
    public Message toMessage(long callRequest) {
      ResultDetails details = ResultDetails.of(progress(), message.options().passthru());
      return new Result(callRequest, details, payload());
    }
  }

  /** An error; always final. */
  record Failure(Error message) implements Answer {

    @Override
    public boolean progress() {
      return false;
    }

    @Override
    public @Nullable Passthru passthru() {
      return message.details().passthru();
    }

    @Override
    public boolean unavailable() {
      return message.error().equals(WampUris.UNAVAILABLE);
    }

    @Override
    public Payload payload() {
      return message.payload();
    }

    @Override
    public Message toMessage(long callRequest) {
      return new Error(
          MessageType.CALL, callRequest, message.details(), message.error(), payload());
    }
  }
}
