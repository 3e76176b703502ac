package io.starling.kafka.feature;

import static io.starling.administration.AdminProcedure.ofMaster;
import static io.starling.administration.AdminProcedure.ofRealm;
import static io.starling.administration.Argument.document;
import static io.starling.administration.Argument.flag;
import static io.starling.administration.Argument.object;
import static io.starling.administration.Argument.text;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.administration.AdminProcedure;
import io.starling.administration.Pages;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The procedures {@code starling.kafka.*}. Rules use the node's own login at Kafka, so only the
 * master realm may load them; others may write where a rule lets them.
 */
final class KafkaProcedures {

  private final @Nullable BrokerBridge bridge;

  KafkaProcedures(@Nullable BrokerBridge bridge) {
    this.bridge = bridge;
  }

  /** Returns the procedures. */
  List<AdminProcedure> all() {
    return List.of(
        ofMaster("kafka.load", this::load, document("rules"))
            .keywords(flag("strict"))
            .tells("kafka.loaded")
            .at("POST /kafka?strict", "id", "/kafka"),
        ofMaster("kafka.list", this::list).inPages().at("GET /kafka"),
        ofMaster("kafka.get", this::get, text("id")).at("GET /kafka/{id}"),
        ofMaster("kafka.delete", this::delete, text("id"))
            .tells("kafka.deleted")
            .at("DELETE /kafka/{id}"),
        ofMaster("kafka.status", _ -> bridge().status()).at("GET /services/kafka_status"),
        ofMaster("kafka.pause", call -> setPaused(call, true), text("id"))
            .tells("kafka.paused")
            .at("PUT /kafka/{id}/paused"),
        ofMaster("kafka.resume", call -> setPaused(call, false), text("id"))
            .tells("kafka.resumed")
            .at("DELETE /kafka/{id}/paused"),
        ofMaster("kafka.test", call -> bridge().test(call.dict(0)), object("event"))
            .at("POST /services/kafka_test"),
        ofRealm("kafka.produce", this::produce, object("record")));
  }

  private Object list(AdminCall call) {
    return Pages.ofFew(call, bridge().documents(), "id");
  }

  private BrokerBridge bridge() {
    if (bridge == null) {
      throw new AdminException("no_kafka", "this node has no connection to Kafka: kafka.clients");
    }
    return bridge;
  }

  private Object load(AdminCall call) {
    BrokerBridge.Loaded loaded = bridge().load(call.value(0), call.flagKeyword("strict"));
    call.about(loaded.id());
    Map<String, Object> answer = new LinkedHashMap<>();
    answer.put("id", loaded.id());
    answer.put("warnings", loaded.warnings());
    return answer;
  }

  private Map<String, @Nullable Object> get(AdminCall call) {
    String id = call.text(0);
    return bridge().documents().stream()
        .filter(document -> id.equals(document.get("id")))
        .findFirst()
        .orElseThrow(() -> unknown(id));
  }

  private @Nullable Object delete(AdminCall call) {
    if (!bridge().delete(call.text(0))) {
      throw unknown(call.text(0));
    }
    return null;
  }

  private @Nullable Object setPaused(AdminCall call, boolean isPaused) {
    if (!bridge().setPaused(call.text(0), isPaused)) {
      throw unknown(call.text(0));
    }
    return null;
  }

  private Object produce(AdminCall call) {
    try {
      return bridge().produce(call.realm().uri(), call.dict(0));
    } catch (IllegalStateException refused) {
      throw new AdminException("kafka_failed", String.valueOf(refused.getMessage()));
    }
  }

  private static AdminException unknown(String id) {
    return new AdminException("no_such_rules", "there are no rules " + id);
  }
}
