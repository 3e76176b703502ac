package io.starling.client.mapping;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.Base64Variant;
import com.fasterxml.jackson.core.SerializableString;
import com.fasterxml.jackson.core.base.GeneratorBase;
import com.fasterxml.jackson.core.json.JsonWriteContext;
import io.starling.wamp.serializer.MessagePackOutput;
import io.starling.wamp.serializer.Serializers;
import java.io.IOException;
import java.io.OutputStream;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Writes Jackson's tokens as MessagePack, which reaches the stream when the generator closes. */
final class MessagePackGenerator extends GeneratorBase {

  private final MessagePackOutput out = new MessagePackOutput();
  private final OutputStream target;

  /** The positions of the open lists and dicts. */
  private int[] starts = new int[8];

  private int depth;
  private boolean awaitsValue;

  @SuppressWarnings("deprecation") // The other constructors need Jackson 2.16.
  MessagePackGenerator(OutputStream target) {
    super(0, null);
    this.target = target;
  }

  @Override
  public void writeStartArray() throws IOException {
    begin();
    _writeContext = _writeContext.createChildArrayContext();
  }

  @Override
  public void writeStartObject() throws IOException {
    begin();
    _writeContext = _writeContext.createChildObjectContext();
  }

  private void begin() throws IOException {
    if (depth == Serializers.NESTING_LIMIT) {
      _reportError("it is nested deeper than " + depth + " levels");
    }
    if (depth == starts.length) {
      starts = Arrays.copyOf(starts, 2 * depth);
    }
    starts[depth++] = value().begin();
  }

  @Override
  public void writeEndArray() throws IOException {
    end(_writeContext.inArray());
  }

  @Override
  public void writeEndObject() throws IOException {
    end(_writeContext.inObject() && !awaitsValue);
  }

  private void end(boolean isExpected) throws IOException {
    if (!isExpected) {
      _reportError("a serializer has ended a list or dict at the wrong point");
    }
    out.end(starts[--depth], _writeContext.inObject(), _writeContext.getEntryCount());
    _writeContext = _writeContext.getParent();
  }

  @Override
  public void writeFieldName(String name) throws IOException {
    key(name).string(name);
  }

  @Override
  public void writeFieldName(SerializableString name) throws IOException {
    key(name.getValue()).string(name.asUnquotedUTF8());
  }

  private MessagePackOutput key(String name) throws IOException {
    if (!_writeContext.inObject()
        || _writeContext.writeFieldName(name) == JsonWriteContext.STATUS_EXPECT_VALUE) {
      _reportError("a serializer has written the key " + name + " instead of a value");
    }
    awaitsValue = true;
    return out;
  }

  private MessagePackOutput value() throws IOException {
    _verifyValueWrite("a value");
    return out;
  }

  @Override
  protected void _verifyValueWrite(String what) throws IOException {
    if (_writeContext.writeValue() == JsonWriteContext.STATUS_EXPECT_NAME) {
      _reportError("a serializer has written a value instead of a key");
    }
    awaitsValue = false;
  }

  @Override
  public void writeNull() throws IOException {
    value().nil();
  }

  @Override
  public void writeBoolean(boolean value) throws IOException {
    value().bool(value);
  }

  @Override
  public void writeString(@Nullable String text) throws IOException {
    if (text == null) {
      writeNull();
    } else {
      value().string(text);
    }
  }

  @Override
  public void writeString(char[] text, int offset, int length) throws IOException {
    writeString(new String(text, offset, length));
  }

  @Override
  public void writeUTF8String(byte[] text, int offset, int length) throws IOException {
    writeString(new String(text, offset, length, UTF_8));
  }

  @Override
  public void writeRawUTF8String(byte[] text, int offset, int length) throws IOException {
    writeUTF8String(text, offset, length);
  }

  @Override
  public void writeBinary(Base64Variant variant, byte[] data, int offset, int length)
      throws IOException {
    value().binary(data, offset, length);
  }

  @Override
  public void writeNumber(int value) throws IOException {
    value().integer(value);
  }

  @Override
  public void writeNumber(long value) throws IOException {
    value().integer(value);
  }

  @Override
  public void writeNumber(@Nullable BigInteger value) throws IOException {
    if (value == null) {
      writeNull();
    } else {
      value().integer(value);
    }
  }

  @Override
  public void writeNumber(double value) throws IOException {
    value().real(value);
  }

  @Override
  public void writeNumber(float value) throws IOException {
    value().single(value);
  }

  /** {@link WampGenerator} converts decimals. */
  @Override
  public void writeNumber(BigDecimal value) {
    _reportUnsupportedOperation();
  }

  /** Writes a string, as Jackson does in CBOR. */
  @Override
  public void writeNumber(String digits) throws IOException {
    writeString(digits);
  }

  @Override
  public void writeRaw(String json) throws IOException {
    _reportError("raw JSON cannot be sent as MessagePack");
  }

  @Override
  public void writeRaw(String json, int offset, int length) throws IOException {
    writeRaw(json);
  }

  @Override
  public void writeRaw(char[] json, int offset, int length) throws IOException {
    writeRaw("");
  }

  @Override
  public void writeRaw(char json) throws IOException {
    writeRaw("");
  }

  @Override
  public void flush() {}

  @Override
  protected void _releaseBuffers() {}

  @Override
  public void close() throws IOException {
    if (!isClosed()) {
      super.close();
      if (depth > 0) {
        _reportError("a serializer has left a list or dict open");
      }
      out.writeTo(target);
    }
  }
}
