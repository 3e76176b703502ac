package io.starling.openid.provider;

import io.starling.documents.json.Json;
import java.time.Instant;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the JSON object in a store entry. Anything unexpected is an IllegalArgumentException. */
public record StoredObject(Map<?, ?> members) {

  public static StoredObject parse(String json) {
    if (Json.read(json) instanceof Map<?, ?> members) {
      return new StoredObject(members);
    }
    throw new IllegalArgumentException("a stored login is not an object");
  }

  public String text(String key) {
    return get(key, String.class);
  }

  public @Nullable String optionalText(String key) {
    return members.get(key) == null ? null : text(key);
  }

  public Instant time(String key) {
    return Instant.ofEpochMilli(get(key, Long.class));
  }

  public @Nullable Instant optionalTime(String key) {
    return members.get(key) == null ? null : time(key);
  }

  public List<String> texts(String key) {
    List<?> items = get(key, List.class);
    return items.stream().map(String::valueOf).toList();
  }

  public Map<String, Object> object(String key) {
    Map<String, Object> object = new LinkedHashMap<>();
    Map<?, ?> stored = get(key, Map.class);
    stored.forEach((name, value) -> object.put(String.valueOf(name), value));
    return Collections.unmodifiableMap(object);
  }

  private <T> T get(String key, Class<T> type) {
    Object value = members.get(key);
    if (value == null || !type.isInstance(value)) {
      throw new IllegalArgumentException("a stored login has no valid " + key);
    }
    return type.cast(value);
  }
}
