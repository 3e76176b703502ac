package io.starling.security.document;

import io.starling.security.model.PasswordRecord;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Converts the three values that a store or a backup can have in a second form. Only their plain
 * forms are written.
 *
 * <ul>
 *   <li>The relayed attribute {@code compatibility=bondy} stands for that setting.
 *   <li>A history's {@code zoned} has its replication settings, which override those next to it.
 *   <li>A password record with an unsalted {@code secret} can have a derived key without meaning.
 * </ul>
 */
public final class DisguisedValues {

  private static final String BONDY_MARK = "compatibility=bondy";
  private static final String ZONED = "zoned";

  private DisguisedValues() {}

  /** Returns a realm's stored routing settings in the plain form. */
  public static Map<String, Object> plainRouting(Map<String, Object> stored) {
    Map<String, Object> plain = new LinkedHashMap<>(stored);
    if (stored.get(RoutingDocument.ATTRIBUTES) instanceof List<?> relayed
        && relayed.contains(BONDY_MARK)) {
      List<?> others = relayed.stream().filter(name -> !BONDY_MARK.equals(name)).toList();
      plain.compute(RoutingDocument.ATTRIBUTES, (_, _) -> others.isEmpty() ? null : others);
      plain.put(RoutingDocument.COMPATIBILITY, "bondy");
    }
    if (stored.get(RoutingDocument.DURABLE_HISTORY) instanceof List<?> histories) {
      plain.put(
          RoutingDocument.DURABLE_HISTORY,
          histories.stream().map(history -> plainHistory((Map<?, ?>) history)).toList());
    }
    return plain;
  }

  static Map<?, ?> plainHistory(Map<?, ?> stored) {
    Map<Object, @Nullable Object> plain = new LinkedHashMap<>(stored);
    if (plain.remove(ZONED) instanceof Map<?, ?> replication) {
      plain.putAll(replication);
    }
    return plain;
  }

  /** Returns the stored records of a password in the plain form. */
  public static Object plainPassword(Object stored) {
    return stored instanceof List<?> records
        ? records.stream().map(DisguisedValues::plainRecord).toList()
        : stored;
  }

  private static Object plainRecord(Object stored) {
    return stored instanceof Map<?, ?> record
            && record.get("data") instanceof Map<?, ?> data
            && data.get(PasswordDocument.SECRET) instanceof String secret
        ? PasswordDocument.write(PasswordRecord.Cra.unsalted(secret))
        : stored;
  }
}
