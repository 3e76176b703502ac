package io.starling.security.durable;

import io.starling.security.directory.Realm;
import io.starling.security.directory.SecurityDirectory;
import io.starling.settings.Key;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Limits the number of event histories. The limits apply to administrative changes only: histories
 * from the configuration, the store or another node always open, so lowering a limit loses no
 * events.
 */
public record HistoryLimits(
    @Key(
            name = "histories-per-realm",
            fallback = "1000",
            min = "1",
            max = "1000000",
            doc = "Maximum number of event histories in one realm.")
        int perRealm,
    @Key(
            name = "histories",
            fallback = "10000",
            min = "1",
            max = "1000000",
            doc = "Maximum number of event histories in all realms together.")
        int total) {

  static final String ALL_REALMS = "all realms";

  /** Refuses a change that adds histories beyond a limit. */
  void check(SecurityDirectory before, SecurityDirectory after) {
    int sum = 0;
    for (Realm realm : after.realms()) {
      int count = count(realm);
      sum += count;
      if (count > perRealm && count > count(before.realm(realm.uri()))) {
        throw refusal("a realm can have at most " + perRealm, "histories-per-realm");
      }
    }
    if (sum > total && sum > count(before)) {
      throw refusal("all realms together can have at most " + total, "histories");
    }
  }

  private static QuotaExceeded refusal(String limit, String key) {
    return new QuotaExceeded(
        limit
            + " histories; cover several topics with one prefix history, delete a history, or raise"
            + " limits."
            + key);
  }

  /** Returns a message for each realm that is above its limit, and one if the total is. */
  public Map<String, String> exceeded(SecurityDirectory directory) {
    Map<String, String> messages = new TreeMap<>();
    for (Realm realm : directory.realms()) {
      if (count(realm) > perRealm) {
        String uri = realm.uri().text();
        messages.put(uri, excess(count(realm), uri, "histories-per-realm"));
      }
    }
    if (count(directory) > total) {
      messages.put(ALL_REALMS, excess(count(directory), ALL_REALMS, "histories"));
    }
    return messages;
  }

  private static String excess(int count, String where, String key) {
    return count + " histories in " + where + " exceed limits." + key + "; delete some or raise it";
  }

  private static int count(SecurityDirectory directory) {
    return directory.realms().stream().mapToInt(HistoryLimits::count).sum();
  }

  private static int count(@Nullable Realm realm) {
    return realm == null ? 0 : realm.definition().histories().size();
  }
}
