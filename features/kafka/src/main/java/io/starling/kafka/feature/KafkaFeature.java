package io.starling.kafka.feature;

import static io.starling.administration.AdminProcedure.ofMaster;
import static io.starling.administration.AdminProcedure.ofRealm;
import static io.starling.administration.Argument.object;

import io.starling.administration.AdminCall;
import io.starling.administration.AdminException;
import io.starling.administration.AdminProcedure;
import io.starling.kit.Condition;
import io.starling.kit.DocumentFiles;
import io.starling.kit.Feature;
import io.starling.kit.FeatureContext;
import io.starling.kit.FeatureException;
import io.starling.kit.Periodic;
import io.starling.kit.document.DocumentEditor.Request;
import io.starling.kit.document.DocumentShapes;
import io.starling.kit.document.DocumentStore;
import io.starling.kit.history.Erasures;
import io.starling.kit.report.ClusterReport;
import io.starling.kit.report.Status;
import io.starling.router.Router;
import io.starling.router.port.Outlet;
import io.starling.router.port.Services;
import io.starling.router.port.Tracer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The bridge to Kafka, which is loaded when a connection is configured. */
public final class KafkaFeature implements Feature {

  static final String FOLDER = "kafka";

  private static final Logger LOG = LoggerFactory.getLogger(KafkaFeature.class);

  private static final Duration DISK_CHECK_PAUSE = Duration.ofSeconds(2);

  private static final String TESTED_SHAPE =
      """
      KafkaTestRecord {
        rules: string, client_id: string, topic?: string, partition?: integer | null, key?: any,
        headers?: {*: any}, value?: any, error?: string
      }
      """;

  private static final String RECORD_SHAPE =
      """
      KafkaRecord {
        topic: string, key?: any, value?: any, headers?: {*: any}, partition?: integer,
        client_id?: string
      }
      """;

  private final KafkaSettings settings;
  private final FeatureContext node;
  private final ClusterReport statusReport;
  private final BrokerBridge bridge;
  private final SpoolData spools;
  private final SpareReaders spareReaders;
  private final Periodic diskChecks = new Periodic();

  /**
   * Opens the spools and the bridge.
   *
   * @param tracer traces the records sent and received
   * @param library loads the bridge; called only if a connection is configured
   * @throws FeatureException if a connection is configured, and the bridge is not installed or
   *     cannot read its spools
   */
  public KafkaFeature(
      KafkaSettings settings,
      FeatureContext node,
      Tracer tracer,
      Supplier<BrokerBridge.Provider> library) {
    this.settings = settings;
    this.node = node;
    Function<Path, BrokerBridge> open =
        folder ->
            settings.clients().isEmpty()
                ? new AbsentBridge(node.realms().documents())
                : open(settings, node, folder, tracer, library.get());
    this.spools =
        node.folders()
            .keep(
                FOLDER,
                folder ->
                    new SpoolData(
                        node.cluster(),
                        node.reports(),
                        node.realms(),
                        node.folders().journalKeys(),
                        folder,
                        settings.clients().keySet(),
                        open));
    this.bridge = spools.bridge();
    Erasures.of(node.features())
        .warnOf(
            _ -> spools.hasEvents() ? List.of("any copies that wait in a Kafka spool") : List.of());
    Request all = new Request(null, node.realms().masterRealm(), false, false);
    this.statusReport = node.reports().add("kafka.status", _ -> bridge.rules().status(all));
    this.spareReaders =
        new SpareReaders(
            node.cluster().nodeName(),
            node.reports().add("kafka.working_readers", _ -> bridge.workingReaders()));
  }

  private static BrokerBridge open(
      KafkaSettings settings,
      FeatureContext node,
      Path folder,
      Tracer tracer,
      BrokerBridge.Provider provider) {
    settings.warnings(() -> provider).forEach(LOG::warn);
    BrokerBridge.Surroundings surroundings =
        new BrokerBridge.Surroundings(
            node.cluster().nodeName(),
            node.realms().documents(),
            node.realms().losses(),
            settings.connections(node.credentials().current().follow(settings)),
            settings.topics(),
            node.messaging().budget(),
            node.messaging().messageSize(),
            folder,
            node.folders().journalKeys(),
            tracer,
            node.messaging().outbound());
    try {
      return provider.open(surroundings);
    } catch (IllegalArgumentException e) {
      throw new FeatureException("kafka.clients: " + e.getMessage(), e);
    }
  }

  @Override
  public Outlet outlet() {
    return bridge.outlet();
  }

  @Override
  public Services services() {
    return bridge.services();
  }

  @Override
  public List<DocumentStore<?>> documents() {
    return List.of(bridge.rules());
  }

  @Override
  public List<AdminProcedure> procedures() {
    return procedures(bridge, call -> RuleStatus.ofAllNodes(statusReport, node.realms(), call));
  }

  @Override
  public List<Status> statuses() {
    return bridge.statuses();
  }

  /** Any realm can call {@code produce}, for the topics that a rule allows. */
  static List<AdminProcedure> procedures(BrokerBridge bridge, AdminProcedure.Work status) {
    return bridge
        .rules()
        .procedures(
            ofMaster("kafka.status", status)
                .returns(DocumentShapes.status(bridge.rules().kind(), RuleStatus.FIELDS))
                .at("GET /services/kafka_status"),
            ofMaster("kafka.test", call -> bridge.test(call.dict(0)), object("event"))
                .accepts("{realm: string, topic: string, args?: any[], kwargs?: {*: any}}")
                .returns(TESTED_SHAPE + "[]")
                .changesNothing()
                .at("POST /services/kafka_test"),
            ofRealm("kafka.produce", call -> produce(bridge, call), object("record"))
                .external()
                .accepts(RECORD_SHAPE)
                .returns("{topic: string, partition: integer, offset: integer}"));
  }

  private static Object produce(BrokerBridge bridge, AdminCall call) {
    try {
      return bridge.produce(call.realm().uri(), call.dict(0));
    } catch (IllegalStateException refused) {
      throw new AdminException("kafka_failed", String.valueOf(refused.getMessage()));
    }
  }

  /**
   * Loads the files in {@code kafka.rules}, and starts the bridge.
   *
   * @throws FeatureException if a file is unreadable or invalid
   */
  @Override
  public void start(Router router) {
    if (!settings.clients().isEmpty()) {
      new DocumentFiles("kafka.rules", settings.rules()).loadInto(bridge.rules());
      node.cluster().followNodes(spareReaders::setNodes);
      diskChecks.start(
          "kafka-disk", DISK_CHECK_PAUSE, () -> bridge.setReplaceable(spareReaders.find()));
    }
    bridge.start(router);
    spools.start();
  }

  @Override
  public List<Measure> measures() {
    return bridge.measures();
  }

  @Override
  public List<Condition> conditions() {
    return bridge.conditions();
  }

  @Override
  public void close() {
    diskChecks.close();
    spools.close();
  }
}
