package io.starling.wamp.serializer;

import io.netty.buffer.ByteBuf;
import io.starling.wamp.message.Message;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.uri.UriCache;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Combines one format's token reader and writer with the shared message layouts. */
final class EnvelopeSerializer implements Serializer {

  private final SerializerFormat format;
  private final MessageReader reader;
  private final MessageWriter writer;
  private final PayloadReader payloads;

  /** Reads standalone documents, which are unvalidated and so get the configured nesting limit. */
  private final PayloadReader documents;

  EnvelopeSerializer(
      SerializerFormat format,
      int nestingMax,
      UriCache uris,
      PayloadReader payloads,
      Runnable onRounded) {
    this.format = format;
    this.payloads = payloads;
    documents = new PayloadReader(nestingMax);
    reader = new MessageReader(Formats.reader(format, nestingMax).keepsLargeCopies(), uris);
    TokenWriter tokens = Formats.writer(format);
    writer = new MessageWriter(tokens, new PayloadWriter(tokens, payloads, onRounded));
  }

  @Override
  public SerializerFormat format() {
    return format;
  }

  @Override
  public Message read(ByteBuf frame, Conformance conformance) {
    return reader.read(frame, conformance);
  }

  @Override
  public void write(Message message, ByteBuf out) {
    writer.write(message, out);
  }

  @Override
  public @Nullable ByteBuf writeBeginning(Message message, ByteBuf out) {
    return writer.writeBeginning(message, out);
  }

  @Override
  public List<Object> args(Payload payload) {
    return payloads.args(payload, new ValueBound(Long.MAX_VALUE));
  }

  @Override
  public Map<String, Object> kwargs(Payload payload) {
    return payloads.kwargs(payload, new ValueBound(Long.MAX_VALUE));
  }

  @Override
  public Map<String, Object> dict(ByteBuf document) {
    return documents.dict(format, document, new ValueBound());
  }
}
