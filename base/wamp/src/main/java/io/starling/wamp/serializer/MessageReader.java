package io.starling.wamp.serializer;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.wamp.message.Abort;
import io.starling.wamp.message.Authenticate;
import io.starling.wamp.message.Call;
import io.starling.wamp.message.CallOptions;
import io.starling.wamp.message.Cancel;
import io.starling.wamp.message.Challenge;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.Error;
import io.starling.wamp.message.ErrorDetails;
import io.starling.wamp.message.Event;
import io.starling.wamp.message.EventDetails;
import io.starling.wamp.message.Goodbye;
import io.starling.wamp.message.Hello;
import io.starling.wamp.message.HelloDetails;
import io.starling.wamp.message.Interrupt;
import io.starling.wamp.message.Invocation;
import io.starling.wamp.message.InvocationDetails;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.MessageType;
import io.starling.wamp.message.Passthru;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.ProtocolViolation;
import io.starling.wamp.message.Publish;
import io.starling.wamp.message.PublishOptions;
import io.starling.wamp.message.Published;
import io.starling.wamp.message.Received;
import io.starling.wamp.message.Register;
import io.starling.wamp.message.RegisterOptions;
import io.starling.wamp.message.Registered;
import io.starling.wamp.message.Result;
import io.starling.wamp.message.ResultDetails;
import io.starling.wamp.message.Revocation;
import io.starling.wamp.message.Subscribe;
import io.starling.wamp.message.SubscribeOptions;
import io.starling.wamp.message.Subscribed;
import io.starling.wamp.message.Unregister;
import io.starling.wamp.message.Unregistered;
import io.starling.wamp.message.Unsubscribe;
import io.starling.wamp.message.Unsubscribed;
import io.starling.wamp.message.Welcome;
import io.starling.wamp.message.Yield;
import io.starling.wamp.message.YieldOptions;
import io.starling.wamp.uri.UriCache;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads messages of any format: the one place that knows their layouts (WAMP, "Messages"). */
final class MessageReader {

  private static final String REQUEST = "Request";
  private static final int MSGPACK_LIST_OF_ONE = 0x91;
  private static final int CBOR_LIST_OF_ONE = 0x81;

  private final TokenReader tokens;
  private final FieldReader fields;
  private final DictReader dicts;
  private final Section<HelloDetails> helloDetails;
  private final Section<ErrorDetails> errorDetails;
  private final Section<PublishOptions> publishOptions;
  private final Section<SubscribeOptions> subscribeOptions;
  private final Section<EventDetails> eventDetails;
  private final Section<CallOptions> callOptions;
  private final Section<ResultDetails> resultDetails;
  private final Section<RegisterOptions> registerOptions;
  private final Section<InvocationDetails> invocationDetails;
  private final Section<YieldOptions> yieldOptions;
  private final Section<CancelOptionsCodec.CancelOptions> cancelOptions;
  private final Section<Revocation> subscriptionRevocation;
  private final Section<Revocation> registrationRevocation;
  private final BadRequestReader badRequests;

  MessageReader(TokenReader tokens, UriCache uris) {
    this.tokens = tokens;
    fields = new FieldReader(tokens, uris);
    dicts = new DictReader(tokens, uris);
    helloDetails = new Section<>(new HelloDetailsCodec());
    errorDetails = new Section<>(new ErrorDetailsCodec());
    publishOptions = new Section<>(new PublishOptionsCodec());
    subscribeOptions = new Section<>(new SubscribeOptionsCodec());
    eventDetails = new Section<>(new EventDetailsCodec());
    callOptions = new Section<>(new CallOptionsCodec());
    resultDetails = new Section<>(new ResultDetailsCodec());
    registerOptions = new Section<>(new RegisterOptionsCodec());
    invocationDetails = new Section<>(new InvocationDetailsCodec());
    yieldOptions = new Section<>(new YieldOptionsCodec());
    cancelOptions = new Section<>(new CancelOptionsCodec());
    subscriptionRevocation = new Section<>(new RevocationCodec(Key.SUBSCRIPTION));
    registrationRevocation = new Section<>(new RevocationCodec(Key.REGISTRATION));
    badRequests = new BadRequestReader(tokens, fields);
  }

  /** Parses a buffer's readable bytes as exactly one message. */
  Message read(ByteBuf frame, Conformance conformance) {
    tokens.isLenient = conformance == Conformance.LENIENT;
    tokens.begin(frame, frame.readerIndex(), frame.readableBytes());
    try {
      Message message = read(fields.begin(), frame);
      fields.end();
      return message;
    } catch (ProtocolViolation violation) {
      int position = violation.position();
      throw new ProtocolViolation(
          violation.text(),
          position == ProtocolViolation.NOWHERE ? tokens.position() : position,
          tokens.isLenient && !tokens.isTorn ? badRequests.read(frame) : null);
    } finally {
      tokens.end();
    }
  }

  private Message read(MessageType type, ByteBuf frame) {
    return switch (type) {
      case HELLO -> new Hello(fields.realm(), helloDetails.read());
      case WELCOME -> new Welcome(fields.id("Session"), fields.dict("Details"));
      case ABORT -> new Abort(closeDetails(), fields.uri("Reason"), payload(frame));
      case CHALLENGE -> new Challenge(fields.string("AuthMethod"), fields.dict("Extra"));
      case AUTHENTICATE -> new Authenticate(fields.string("Signature"), fields.dict("Extra"));
      case GOODBYE -> new Goodbye(closeDetails(), fields.uri("Reason"));
      case ERROR -> {
        MessageType requestType = fields.messageType("RequestType");
        long request = fields.id(REQUEST);
        ErrorDetails details = errorDetails.read();
        yield new Error(
            requestType, request, details, fields.uri("Error"), payload(frame, details.passthru()));
      }
      case PUBLISH -> {
        long request = fields.id(REQUEST);
        PublishOptions options = publishOptions.read();
        yield new Publish(
            request, options, fields.uri("Topic"), payload(frame, options.passthru()));
      }
      case PUBLISHED -> new Published(fields.id(REQUEST), fields.id("Publication"));
      case SUBSCRIBE ->
          new Subscribe(fields.id(REQUEST), subscribeOptions.read(), fields.uri("Topic"));
      case SUBSCRIBED ->
          new Subscribed(
              fields.id(REQUEST), fields.id("Subscription"), fields.optionalDict("Details"));
      case UNSUBSCRIBE -> new Unsubscribe(fields.id(REQUEST), fields.id("Subscription"));
      case UNSUBSCRIBED -> {
        long request = fields.idOrZero(REQUEST);
        yield new Unsubscribed(request, request == 0 ? subscriptionRevocation.read() : null);
      }
      case EVENT ->
          new Event(
              fields.id("Subscription"),
              fields.id("Publication"),
              eventDetails.read(),
              payload(frame));
      case CALL -> {
        long request = fields.id(REQUEST);
        CallOptions options = callOptions.read();
        yield new Call(
            request, options, fields.uri("Procedure"), payload(frame, options.passthru()));
      }
      case CANCEL -> new Cancel(fields.id(REQUEST), cancelOptions.read().mode());
      case RESULT -> new Result(fields.id(REQUEST), resultDetails.read(), payload(frame));
      case REGISTER ->
          new Register(fields.id(REQUEST), registerOptions.read(), fields.uri("Procedure"));
      case REGISTERED -> new Registered(fields.id(REQUEST), fields.id("Registration"));
      case UNREGISTER -> new Unregister(fields.id(REQUEST), fields.id("Registration"));
      case UNREGISTERED -> {
        long request = fields.idOrZero(REQUEST);
        yield new Unregistered(request, request == 0 ? registrationRevocation.read() : null);
      }
      case INVOCATION ->
          new Invocation(
              fields.id(REQUEST),
              fields.id("Registration"),
              invocationDetails.read(),
              payload(frame));
      case INTERRUPT -> {
        long request = fields.id(REQUEST);
        CancelOptionsCodec.CancelOptions options = cancelOptions.read();
        yield new Interrupt(request, options.mode(), options.reason());
      }
      case YIELD -> {
        long request = fields.id(REQUEST);
        YieldOptions options = yieldOptions.read();
        yield new Yield(request, options, payload(frame, options.passthru()));
      }
      case RECEIVED -> new Received(fields.count("Messages"));
    };
  }

  private Map<String, Object> closeDetails() {
    Map<String, Object> details = fields.dict("Details");
    Object message = details.get("message");
    if (message != null && !(message instanceof String)) {
      throw new ProtocolViolation(fields.message() + ".Details.message: expected string");
    }
    return details;
  }

  /** Reads the payload of a message that Autobahn may have encrypted. */
  private Payload payload(ByteBuf frame, @Nullable Passthru passthru) {
    if (passthru == null || passthru.encryption() == null) {
      return payload(frame);
    }
    if (!fields.hasElement()) {
      return Payload.EMPTY;
    }
    int start = tokens.at;
    int depth = tokens.depth;
    int index = tokens.index();
    ValueKind found = tokens.next();
    if (found == ValueKind.BINARY || found == ValueKind.STRING) { // JSON has bytes in a string.
      return oneArgument(frame.slice(index, tokens.index() - index));
    }
    tokens.reset(start, depth);
    return arguments(frame);
  }

  /** Copies an encoded value into an argument list of its own. */
  private Payload oneArgument(ByteBuf value) {
    ByteBuf list = Unpooled.wrappedBuffer(new byte[value.readableBytes() + 2]).clear();
    switch (tokens.format) {
      case JSON -> list.writeByte('[').writeBytes(value).writeByte(']');
      case MSGPACK -> list.writeByte(MSGPACK_LIST_OF_ONE).writeBytes(value);
      case CBOR -> list.writeByte(CBOR_LIST_OF_ONE).writeBytes(value);
    }
    int length = list.readableBytes();
    return new EncodedPayload(tokens.format, list, 0, length, length, 0);
  }

  /** Skips the remaining list and dict, if any, and records their positions. */
  private Payload payload(ByteBuf frame) {
    return fields.hasElement() ? arguments(frame) : Payload.EMPTY;
  }

  private Payload arguments(ByteBuf frame) {
    tokens.isPassing = true;
    int argsIndex = tokens.index();
    int argsLength = passArguments() ? tokens.index() - argsIndex : 0;
    int kwargsIndex = argsIndex;
    int kwargsLength = 0;
    if (fields.hasElement()) {
      kwargsIndex = tokens.index();
      kwargsLength = passKeywordArguments() ? tokens.index() - kwargsIndex : 0;
    }
    return argsLength == 0 && kwargsLength == 0
        ? Payload.EMPTY
        : new EncodedPayload(
            tokens.format, frame, argsIndex, argsLength, kwargsIndex, kwargsLength);
  }

  /** Skips the positional arguments, and returns whether there are any. */
  private boolean passArguments() {
    int start = tokens.at;
    ValueKind found = tokens.next();
    if (tokens.standsForEmpty(found, ValueKind.LIST)) {
      return false;
    }
    if (found != ValueKind.LIST || tokens.isTagged(start)) {
      throw Violations.expected(fields.message() + ".Arguments", "list", found);
    }
    if (!tokens.more()) {
      return false;
    }
    do {
      tokens.skip();
    } while (tokens.more());
    return true;
  }

  /** Skips the keyword arguments, and returns whether there are any. */
  private boolean passKeywordArguments() {
    int start = tokens.at;
    ValueKind found = tokens.next();
    if (tokens.standsForEmpty(found, ValueKind.DICT)) {
      return false;
    }
    if (found != ValueKind.DICT || tokens.isTagged(start)) {
      throw Violations.expected(fields.message() + ".ArgumentsKw", "dict", found);
    }
    boolean any = false;
    while (tokens.more()) {
      found = tokens.nextKey();
      if (found != ValueKind.STRING) {
        throw Violations.expected(fields.message() + ".ArgumentsKw: key", "string", found);
      }
      tokens.skip();
      any = true;
    }
    return any;
  }

  /** Reads one kind of options or details. Empty ones are shared, and short ones are cached. */
  private final class Section<T> {

    private final DictCodec<T> codec;
    private final DictCache<T> cache = new DictCache<>();

    Section(DictCodec<T> codec) {
      this.codec = codec;
    }

    T read() {
      fields.element(codec.section);
      T absent = codec.absent;
      if (absent != null && tokens.skipEmptyDict()) {
        return absent;
      }
      int start = tokens.at;
      tokens.skip();
      int length = tokens.at - start;
      @Nullable T cached = cache.get(tokens.bytes, start, length);
      if (cached != null) {
        return cached;
      }
      tokens.reset(start, tokens.depth);
      dicts.begin(fields.message(), codec.section);
      T value = codec.read(dicts);
      if (dicts.isPlain()) {
        cache.put(tokens.bytes, start, length, value);
      }
      return value;
    }
  }
}
