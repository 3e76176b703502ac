package io.starling.kit.job;

import io.starling.documents.json.Json;
import io.starling.kit.assignment.Claim;
import io.starling.kit.document.DocumentId;
import io.starling.security.token.SecretStore.Entry;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The form of claims in the store. An entry belongs to its document's realm. */
final class StoredClaims {

  private StoredClaims() {}

  static String id(DocumentId key, String node) {
    return Json.write(List.of(key.id(), node));
  }

  static Entry write(String type, DocumentId key, Claim<Checkpoint> claim) {
    Map<String, Object> value = new TreeMap<>();
    value.put("epoch", claim.epoch());
    value.put("released", claim.isReleased());
    Checkpoint checkpoint = Objects.requireNonNull(claim.checkpoint());
    value.put("origin", checkpoint.originMillis());
    value.put("checkpoint", new TreeMap<>(checkpoint.values()));
    return new Entry(key.realm(), type, id(key, claim.node()), Json.write(value), null);
  }

  static DocumentId key(Entry entry) {
    return new DocumentId(entry.realm(), idPart(entry, 0));
  }

  static Claim<Checkpoint> read(Entry entry) {
    Map<?, ?> value = (Map<?, ?>) Objects.requireNonNull(Json.read(entry.value()));
    Map<String, String> checkpoint = new TreeMap<>();
    if (value.get("checkpoint") instanceof Map<?, ?> saved) {
      saved.forEach((name, position) -> checkpoint.put((String) name, (String) position));
    }
    return new Claim<>(
        idPart(entry, 1),
        value.get("epoch") instanceof Long epoch ? epoch : 0,
        Boolean.TRUE.equals(value.get("released")),
        new Checkpoint(value.get("origin") instanceof Long origin ? origin : 0, checkpoint));
  }

  private static String idPart(Entry entry, int index) {
    return String.valueOf(((List<?>) Objects.requireNonNull(Json.read(entry.id()))).get(index));
  }
}
