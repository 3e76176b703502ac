package io.starling.node.features;

import io.starling.kit.Feature;
import io.starling.kit.Periodic;
import io.starling.kit.report.NodeAnswers;
import io.starling.node.cluster.NodeReports;
import io.starling.node.data.Readiness;
import io.starling.router.Router;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Decides whether a node with a full disk sends new clients elsewhere. It does so only while a
 * ready node has room: replicas fill all disks at about the same time, and routing needs no disk.
 *
 * <p>Threads: safe for all.
 */
final class DiskWatch implements Feature {

  private static final String REPORT = "node.has_room";

  private final BooleanSupplier hasRoom;
  private final BooleanSupplier isReady;
  private final Supplier<NodeAnswers> others;
  private final Periodic checks = new Periodic();
  private volatile boolean turnsClientsAway;

  DiskWatch(BooleanSupplier hasRoom, BooleanSupplier isReady, Supplier<NodeAnswers> others) {
    this.isReady = isReady;
    this.hasRoom = hasRoom;
    this.others = others;
  }

  static DiskWatch of(BooleanSupplier hasRoom, Readiness readiness, NodeReports reports) {
    DiskWatch disk =
        new DiskWatch(hasRoom, () -> readiness.state().isReady(), () -> reports.ask(REPORT));
    reports.addQuery(REPORT, _ -> disk.takesClients());
    return disk;
  }

  boolean takesClients() {
    return hasRoom.getAsBoolean() && isReady.getAsBoolean();
  }

  @Override
  public void start(Router router) {
    checks.start("starling-disk", Duration.ofSeconds(1), this::check);
  }

  void check() {
    turnsClientsAway = !hasRoom.getAsBoolean() && others.get().byNode().containsValue(true);
  }

  boolean turnsClientsAway() {
    return turnsClientsAway;
  }

  @Override
  public void close() {
    checks.close();
  }
}
