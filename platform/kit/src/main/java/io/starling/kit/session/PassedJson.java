package io.starling.kit.session;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.documents.expression.EncodedJson;
import io.starling.documents.expression.Sizes;
import io.starling.kit.secret.SecretMask;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.EncodedPayload.Transcodings.Part;
import io.starling.wamp.message.EncodedValue;
import io.starling.wamp.message.Payload;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.JsonSurvey;
import io.starling.wamp.serializer.ValueCodec;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Passes a list or an object between HTTP and WAMP without parsing it.
 *
 * <p>The memory is charged as if it were parsed, so a limit does not depend on the path that a
 * value takes. If {@link JsonSurvey} declines the value, nothing is charged, and the caller parses
 * it.
 */
public final class PassedJson {

  /** Adds up what {@code Json.read} and {@code Context.written} would charge. */
  private static final class Charges implements JsonSurvey.Meter {

    private final SecretMask secrets;
    private long read;
    private long written;

    Charges(SecretMask secrets) {
      this.secrets = secrets;
    }

    @Override
    public boolean admits(int chars, Supplier<String> supplier) {
      if (!secrets.mayHideIn(chars)) {
        return true;
      }
      String text = supplier.get();
      return secrets.hide(text).equals(text);
    }

    @Override
    public void list(int elements) {
      read += Sizes.list(elements);
      written += elements * Sizes.NUMBER;
    }

    @Override
    public void dict(int pairs) {
      read += Sizes.object(0);
      written += 2 * Sizes.NUMBER * pairs;
    }

    @Override
    public void key(int position, int chars) {
      read += Sizes.member(position, chars);
    }

    @Override
    public void string(int chars) {
      read += Sizes.text(chars);
    }

    @Override
    public void number() {
      read += Sizes.NUMBER;
    }
  }

  private PassedJson() {}

  /** Returns a JSON text as a value, or null if the caller must parse it or hide secrets in it. */
  public static @Nullable EncodedJson ofDocument(
      byte[] json, SecretMask secrets, LongConsumer memory) {
    Charges charges = new Charges(secrets);
    JsonSurvey survey = secrets.mayHideNumbers() ? null : JsonSurvey.ofDocument(json, charges);
    if (survey == null) {
      return null;
    }
    memory.accept(charges.read);
    return new EncodedJson(survey.json(), charges.written + survey.textSize());
  }

  /** Returns a payload's only argument, or null if the caller must parse the payload. */
  public static @Nullable EncodedJson ofSoleArgument(Payload payload, LongConsumer memory) {
    Charges charges = new Charges(SecretMask.NONE);
    JsonSurvey survey = JsonSurvey.ofSoleArgument(payload, charges);
    if (survey == null) {
      return null;
    }
    memory.accept(survey.parsedSize());
    return new EncodedJson(survey.json(), charges.written + survey.textSize());
  }

  /** Returns a value that WAMP's serializers copy or transcode. */
  public static EncodedValue forWamp(EncodedJson value) {
    byte[] json = value.utf8();
    int argsLength = value.isList() ? json.length : 0;
    return new EncodedValue(
        new EncodedPayload(
            SerializerFormat.JSON,
            Unpooled.wrappedBuffer(json),
            0,
            argsLength,
            0,
            json.length - argsLength),
        value.isList() ? Part.ARGS : Part.KWARGS);
  }

  /** Encodes arguments. Each of the two parts can be or contain an {@link EncodedJson}. */
  public static Payload payload(Object args, Object kwargs) {
    boolean needsCbor = looksBinary(args) || looksBinary(kwargs);
    SerializerFormat format = needsCbor ? SerializerFormat.CBOR : SerializerFormat.JSON;
    ValueCodec codec = new ValueCodec(format);
    byte[] list = isEmpty(args) ? new byte[0] : codec.write(embedded(args));
    byte[] dict = isEmpty(kwargs) ? new byte[0] : codec.write(embedded(kwargs));
    ByteBuf both =
        dict.length == 0 ? Unpooled.wrappedBuffer(list) : Unpooled.copiedBuffer(list, dict);
    return new EncodedPayload(format, both, 0, list.length, list.length, dict.length);
  }

  private static boolean isEmpty(Object part) {
    return part instanceof EncodedJson json
        ? json.utf8().length == "[]".length()
        : part.equals(List.of()) || part.equals(Map.of());
  }

  /** JSON would turn a string that starts with U+0000 into a binary value. */
  private static boolean looksBinary(@Nullable Object value) {
    return switch (value) {
      case String text -> text.startsWith("\0");
      case Collection<?> list -> list.stream().anyMatch(PassedJson::looksBinary);
      case Map<?, ?> object -> looksBinary(object.values());
      case null, default -> false;
    };
  }

  private static @Nullable Object embedded(@Nullable Object value) {
    return switch (value) {
      case EncodedJson json -> forWamp(json);
      case List<?> list -> list.stream().map(PassedJson::embedded).toList();
      case Map<?, ?> object -> {
        Map<Object, @Nullable Object> members = new LinkedHashMap<>(object);
        members.replaceAll((_, member) -> embedded(member));
        yield members;
      }
      case null, default -> value;
    };
  }
}
