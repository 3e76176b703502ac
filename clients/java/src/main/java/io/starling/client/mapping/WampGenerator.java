package io.starling.client.mapping;

import com.fasterxml.jackson.core.Base64Variant;
import com.fasterxml.jackson.core.JsonGenerationException;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.util.JsonGeneratorDelegate;
import io.starling.wamp.message.SerializerFormat;
import java.io.IOException;
import java.io.InputStream;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Base64;
import org.jspecify.annotations.Nullable;

/** Writes only what WAMP's data model has, so that peers with any serializer get equal values. */
final class WampGenerator extends JsonGeneratorDelegate {

  private final boolean isJson;

  WampGenerator(JsonGenerator out, SerializerFormat format) {
    super(out, false);
    this.isJson = format == SerializerFormat.JSON;
  }

  /** Makes Jackson write a UUID as a string. */
  @Override
  public boolean canWriteBinaryNatively() {
    return false;
  }

  /** Keys are always strings. */
  @Override
  public void writeFieldId(long id) throws IOException {
    writeFieldName(Long.toString(id));
  }

  @Override
  public void writeBinary(Base64Variant variant, byte[] data, int offset, int length)
      throws IOException {
    if (isJson) {
      byte[] bytes = Arrays.copyOfRange(data, offset, offset + length);
      writeString(WampJsonParser.BINARY + Base64.getEncoder().encodeToString(bytes));
    } else {
      super.writeBinary(variant, data, offset, length);
    }
  }

  @Override
  public int writeBinary(Base64Variant variant, InputStream data, int length) throws IOException {
    byte[] bytes = length < 0 ? data.readAllBytes() : data.readNBytes(length);
    writeBinary(variant, bytes, 0, bytes.length);
    return bytes.length;
  }

  /** WAMP has no decimals, so a value that a double would change is refused. */
  @Override
  public void writeNumber(@Nullable BigDecimal value) throws IOException {
    if (value == null) {
      writeNull();
      return;
    }
    double nearest = value.doubleValue();
    if (value.scale() == 0 && value.precision() < 19) {
      writeNumber(value.longValueExact());
    } else if (Double.isFinite(nearest) && BigDecimal.valueOf(nearest).compareTo(value) == 0) {
      writeNumber(nearest);
    } else {
      throw new JsonGenerationException(
          value + " has too many digits for a WAMP number; use @JsonFormat(shape = STRING)", this);
    }
  }
}
