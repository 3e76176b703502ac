package io.starling.router.protocol;

import io.starling.wamp.message.Payload;
import io.starling.wamp.uri.Uri;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.reflect.Type;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;

/** The name and the reply type that a {@link NodeRequest} declares. */
public record RequestType(Uri name, Type reply) {

  /** Names a request. A node that does not know the name replies with an error. */
  @Retention(RetentionPolicy.RUNTIME)
  @interface Declared {
    String value();
  }

  private static final Map<Class<?>, RequestType> TYPES = new ConcurrentHashMap<>();

  public static RequestType of(NodeRequest<?> request) {
    return of(request.getClass());
  }

  public static RequestType of(Class<?> request) {
    return TYPES.computeIfAbsent(request, RequestType::declaredBy);
  }

  private static RequestType declaredBy(Class<?> request) {
    Declared declared = Objects.requireNonNull(request.getAnnotation(Declared.class));
    Type reply = RecordCodec.parameter(request.getGenericInterfaces()[0]);
    return new RequestType(Uri.of(declared.value()), reply);
  }

  public Payload encodeReply(Object value) {
    return RecordCodec.encode(reply, value);
  }
}
