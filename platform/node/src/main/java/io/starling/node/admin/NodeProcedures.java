package io.starling.node.admin;

import static io.starling.administration.AdminProcedure.ofMaster;
import static io.starling.administration.Argument.object;
import static io.starling.administration.Argument.unixMillis;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.administration.AdminProcedure;
import io.starling.node.host.Logging;
import io.starling.node.monitoring.ClusterAlarms;
import io.starling.node.monitoring.LastHour;
import io.starling.settings.ConfigException;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The procedures {@code starling.node.*}, {@code starling.alarm.*} and {@code starling.log.*}.
 *
 * @param status supplies this node's status
 */
record NodeProcedures(
    Supplier<Map<String, Object>> status, LastHour lastHour, ClusterHealth health, Reload reload) {

  List<AdminProcedure> all() {
    return List.of(
        ofMaster("node.status", _ -> health.status(status))
            .returns(ClusterHealth.STATUS_SHAPE)
            .at("GET /status"),
        ofMaster("node.last_hour", call -> lastHour.behind(call.unixMillisKeyword("after", 0)))
            .returns(LastHour.SHAPE)
            .keywords(unixMillis("after"))
            .at("GET /status/last_hour"),
        ofMaster("alarm.list", health::alarms)
            .returns(ClusterAlarms.SHAPE + "[]")
            .inPagesBy("name")
            .at("GET /alarms"),
        ofMaster("node.reload", _ -> reloaded())
            .returns("{restart: string[], rejected?: {*: string}}")
            .at("POST /reload"),
        ofMaster("cert_manager.rotate_all", _ -> rotateCertificates()).onlyForBondy(),
        ofMaster("log.levels", _ -> Logging.levels()).returns("{*: string}").at("GET /log"),
        ofMaster("log.set_levels", this::setLevels, object("levels"))
            .accepts("{*: string | null}")
            .returns("{*: string}")
            .at("PUT /log"));
  }

  private Object reloaded() {
    try {
      return reload.run();
    } catch (ConfigException e) {
      throw AdminException.invalid("nothing was changed: " + e.getMessage());
    }
  }

  private @Nullable Object rotateCertificates() {
    reload.certificates();
    return null;
  }

  private Object setLevels(AdminCall call) {
    Logging.setLevels(call.dict(0));
    return Logging.levels();
  }
}
