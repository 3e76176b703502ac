package io.starling.client.mapping;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.ObjectCodec;
import com.fasterxml.jackson.core.base.ParserBase;
import com.fasterxml.jackson.core.io.ContentReference;
import com.fasterxml.jackson.core.io.IOContext;
import com.fasterxml.jackson.core.util.BufferRecycler;
import io.starling.wamp.serializer.MessagePackInput;
import java.io.IOException;
import java.math.BigInteger;
import org.jspecify.annotations.Nullable;

/** Reads one MessagePack value as Jackson's tokens. The client has already checked the bytes. */
final class MessagePackParser extends ParserBase {

  private static final Contexts CONTEXTS = new Contexts();

  private final MessagePackInput in;
  private String text = "";
  private boolean awaitsValue = true;
  private @Nullable ObjectCodec codec;

  MessagePackParser(MessagePackInput in) {
    super(CONTEXTS.create(), 0);
    this.in = in;
  }

  /** The constructors of a context differ between versions of Jackson, but this method does not. */
  private static final class Contexts extends JsonFactory {
    private static final long serialVersionUID = 1L;

    /** The parser takes no buffers. Jackson would create a recycler for each virtual thread. */
    private static final BufferRecycler UNUSED = new BufferRecycler();

    @Override
    public BufferRecycler _getBufferRecycler() {
      return UNUSED;
    }

    IOContext create() {
      return _createContext(ContentReference.unknown(), false);
    }
  }

  @Override
  public @Nullable JsonToken nextToken() throws IOException {
    _numTypesValid = NR_UNKNOWN;
    _binaryValue = null;
    if (awaitsValue) {
      awaitsValue = false;
      _currToken = value();
    } else if (_parsingContext.inRoot()) {
      _currToken = null;
    } else if (!in.more()) {
      _currToken = _parsingContext.inObject() ? JsonToken.END_OBJECT : JsonToken.END_ARRAY;
      _parsingContext = _parsingContext.getParent();
    } else if (_parsingContext.inObject()) {
      text = in.nextKey();
      _parsingContext.setCurrentName(text);
      _currToken = JsonToken.FIELD_NAME;
      awaitsValue = true;
    } else {
      _currToken = value();
    }
    return _currToken;
  }

  private JsonToken value() {
    return switch (in.next()) {
      case LIST -> {
        _parsingContext = _parsingContext.createChildArrayContext(-1, -1);
        yield JsonToken.START_ARRAY;
      }
      case DICT -> {
        _parsingContext = _parsingContext.createChildObjectContext(-1, -1);
        yield JsonToken.START_OBJECT;
      }
      case STRING -> {
        text = in.string();
        yield JsonToken.VALUE_STRING;
      }
      case NULL -> JsonToken.VALUE_NULL;
      case BOOL -> in.bool() ? JsonToken.VALUE_TRUE : JsonToken.VALUE_FALSE;
      case INTEGER -> integer(in.integer());
      case FLOAT -> {
        _numberDouble = in.real();
        _numTypesValid = NR_DOUBLE;
        yield JsonToken.VALUE_NUMBER_FLOAT;
      }
      default -> scalar(in.scalar());
    };
  }

  /** Uses the smallest type, as Jackson's parsers for the other formats do. */
  private JsonToken integer(long value) {
    _numberLong = value;
    _numberInt = (int) value;
    _numTypesValid = value == _numberInt ? NR_INT : NR_LONG;
    return JsonToken.VALUE_NUMBER_INT;
  }

  private JsonToken scalar(@Nullable Object value) {
    if (value instanceof String string) { // A timestamp.
      text = string;
      return JsonToken.VALUE_STRING;
    }
    if (value instanceof BigInteger big) {
      _numberBigInt = big;
      _numTypesValid = NR_BIGINT;
      return JsonToken.VALUE_NUMBER_INT;
    }
    _binaryValue = (byte[]) value;
    return value == null ? JsonToken.VALUE_NULL : JsonToken.VALUE_EMBEDDED_OBJECT;
  }

  @Override
  public @Nullable String getText() throws IOException {
    if (_currToken == JsonToken.VALUE_STRING || _currToken == JsonToken.FIELD_NAME) {
      return text;
    }
    if (_currToken == null) {
      return null;
    }
    return _currToken.isNumeric() ? getNumberValue().toString() : _currToken.asString();
  }

  @Override
  public boolean hasTextCharacters() {
    return false;
  }

  @Override
  public char @Nullable [] getTextCharacters() throws IOException {
    String current = getText();
    return current == null ? null : current.toCharArray();
  }

  @Override
  public int getTextLength() throws IOException {
    String current = getText();
    return current == null ? 0 : current.length();
  }

  @Override
  public int getTextOffset() {
    return 0;
  }

  @Override
  public @Nullable Object getEmbeddedObject() {
    return _binaryValue;
  }

  @Override
  public boolean isNaN() {
    return hasToken(JsonToken.VALUE_NUMBER_FLOAT) && !Double.isFinite(_numberDouble);
  }

  @Override
  public @Nullable ObjectCodec getCodec() {
    return codec;
  }

  @Override
  public void setCodec(ObjectCodec codec) {
    this.codec = codec;
  }

  @Override
  protected void _closeInput() {}
}
