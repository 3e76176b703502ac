package io.starling.cli;

import io.starling.documents.json.Json;
import io.starling.settings.binding.RealmFile;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Splits realm documents into parts that fit into messages, while the file is read. */
public final class Upload implements RealmFile.Listener {

  /** A part's approximate size in characters, below the limit of any router with large realms. */
  public static final int PART = 256 << 10;

  /** Receives each part before the next one is read. */
  @FunctionalInterface
  public interface Receiver {

    /**
     * Receives a part.
     *
     * @param last the realm that this part completes; null if more parts follow
     */
    void take(Map<String, @Nullable Object> part, RealmFile.@Nullable Realm last);
  }

  private final int size;
  private final Receiver receiver;
  private Map<String, @Nullable Object> part = new LinkedHashMap<>();
  private int length;

  /** Makes parts of about {@code size} characters. */
  public Upload(int size, Receiver receiver) {
    this.size = size;
    this.receiver = receiver;
  }

  @Override
  @SuppressWarnings("unchecked") // This method creates the lists.
  public void item(String list, @Nullable Object item) {
    int more = Json.write(item).length();
    if (length + more > size && !part.isEmpty()) {
      pass(null);
    }
    length += more;
    ((List<@Nullable Object>) part.computeIfAbsent(list, _ -> new ArrayList<>())).add(item);
  }

  @Override
  public void end(RealmFile.Realm realm) {
    realm.content().forEach(part::putIfAbsent);
    pass(realm);
  }

  private void pass(RealmFile.@Nullable Realm last) {
    Map<String, @Nullable Object> full = part;
    part = new LinkedHashMap<>();
    length = 0;
    receiver.take(full, last);
  }
}
