package io.starling.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.starling.security.directory.SecurityDirectory;
import io.starling.security.token.MemorySecrets;
import io.starling.testing.FullTier;
import io.starling.testing.LongTier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Acknowledged events that a real broker refuses, until an operator repairs the cause. */
@FullTier
class RefusedRecordsTest {

  private static final Duration SOON = Duration.ofMinutes(2);
  private static final String SIZE_LIMIT = "max.message.bytes";
  private static final String LARGE = "x".repeat(300_000);

  /** It fits into the spare bytes of an oversized record's batch. */
  private static final String SMALL = "x";

  private final MemorySecrets rules = new MemorySecrets(new SecurityDirectory());
  @TempDir Path directory;

  private BridgedRouter router(String address) {
    return new BridgedRouter(address, rules, directory.resolve("spool"), 1 << 30, false);
  }

  /** The document, its WAMP topic and its Kafka topic share a name. */
  private static void load(BridgedRouter router, String name) {
    router.load(
        """
        {id: %1$s, subscriptions: [{match: {realm: realm1, topic: com.%1$s},
          action: {topic: %1$s, value: "{{event.args |> head}}"}}]}
        """
            .formatted(name));
  }

  private static void publish(BridgedRouter router, String name, String value) {
    router.publish("com." + name, List.of(value), Map.of());
  }

  private static List<String> read(OtherSide kafka, String topic, int count) {
    return kafka.read(topic, count).stream()
        .map(record -> new String(record.value(), UTF_8).replace("\"", ""))
        .toList();
  }

  private static void awaitRefusal(BridgedRouter router, String document, String cause) {
    await()
        .atMost(SOON)
        .until(
            () ->
                !router.lost(document).isEmpty()
                    || router.wrong("kafka_blocked").getOrDefault(document, "").matches(cause));
    assertThat(router.lost(document)).isEmpty();
  }

  private static void awaitRest(BridgedRouter router) {
    await()
        .atMost(SOON)
        .until(
            () -> router.wrong("kafka_blocked").isEmpty() && router.measured("spool.bytes") == 0);
    assertThat(router.losses.all()).isEmpty();
  }

  @Test
  void anOversizedRecordBlocksNoOthersAndArrivesWhenTheLimitIsRaised() throws Exception {
    String address = TestBroker.shared().address();
    try (LateBroker broker = new LateBroker();
        Admin admin = Admin.create(Map.of("bootstrap.servers", address));
        OtherSide kafka = new OtherSide(address)) {
      NewTopic topic = new NewTopic("narrow", 1, (short) 1).configs(Map.of(SIZE_LIMIT, "200000"));
      admin.createTopics(List.of(topic)).all().get();
      try (BridgedRouter router = router(broker.address())) {
        load(router, "narrow");
        publish(router, "narrow", LARGE);
        publish(router, "narrow", SMALL);
        broker.start();

        awaitRefusal(router, "narrow", ".*refused.*larger than.*");
        assertThat(read(kafka, "narrow", 1)).containsExactly(SMALL);
      }
      try (BridgedRouter router = router(address)) {
        awaitRefusal(router, "narrow", ".*refused.*larger than.*");
        assertThat(router.bridge().unsent().orElseThrow().spoolEnds())
            .containsOnlyKeys("default/refused");

        var raise =
            new AlterConfigOp(new ConfigEntry(SIZE_LIMIT, "400000"), AlterConfigOp.OpType.SET);
        admin
            .incrementalAlterConfigs(
                Map.of(new ConfigResource(ConfigResource.Type.TOPIC, "narrow"), List.of(raise)))
            .all()
            .get();

        assertThat(read(kafka, "narrow", 2)).containsExactly(SMALL, LARGE);
        awaitRest(router);
      }
    }
  }

  /** A node of 6de60fab wrote the sample, while the topic's size limit was too low. */
  @Test
  void aStoredRefusedRecordArrives() throws Exception {
    Path sample = Path.of("src/test/resources/refused-spool");
    try (Stream<Path> files = Files.walk(sample)) {
      for (Path file : files.toList()) {
        Files.copy(file, directory.resolve("spool").resolve(sample.relativize(file)));
      }
    }
    String address = TestBroker.shared().address();
    try (OtherSide kafka = new OtherSide(address);
        BridgedRouter router = router(address)) {
      load(router, "kept");

      assertThat(read(kafka, "kept", 1)).containsExactly("0123456789".repeat(20));
      awaitRest(router);
    }
  }

  /** No operator could repair such a record. */
  @Test
  void anIllegalTopicNameFailsBeforeTheEventIsSpooled() throws Exception {
    try (LateBroker broker = new LateBroker();
        BridgedRouter router = router(broker.address())) {
      router.load(
          """
          {id: named, subscriptions: [{match: {realm: realm1, topic: com.named},
            action: {topic: "{{event.args |> head}}"}}]}
          """);

      assertThatThrownBy(() -> publish(router, "named", "no/topic"))
          .hasMessageContaining("starling.error.kafka_failed");
    }
  }

  /** A missing topic counts as a refusal only after the connection's first minute. */
  @Test
  @LongTier
  void recordsWaitForAPermissionAndForTheirTopic() throws Exception {
    String properties =
        """
        auto.create.topics.enable=false
        authorizer.class.name=org.apache.kafka.metadata.authorizer.StandardAuthorizer
        allow.everyone.if.no.acl.found=true
        """;
    var topic = new ResourcePattern(ResourceType.TOPIC, "denied", PatternType.LITERAL);
    try (TestBroker broker =
            new TestBroker(directory.resolve("broker"), Map.of(), properties).start();
        Admin admin = Admin.create(Map.of("bootstrap.servers", broker.address()));
        OtherSide kafka = new OtherSide(broker.address())) {
      admin.createTopics(List.of(new NewTopic("denied", 1, (short) 1))).all().get();
      admin.createAcls(List.of(allow(topic, AclOperation.DESCRIBE))).all().get();
      try (LateBroker away = new LateBroker();
          BridgedRouter router = router(away.address())) {
        for (String name : List.of("denied", "missing")) {
          load(router, name);
          publish(router, name, "a");
          publish(router, name, "b");
        }
      }
      try (BridgedRouter router = router(broker.address())) {
        awaitRefusal(router, "denied", ".*refused.*Not authorized.*");
        awaitRefusal(router, "missing", ".*refused.*has no topic.*");

        admin.createAcls(List.of(allow(topic, AclOperation.ALL))).all().get();
        admin.createTopics(List.of(new NewTopic("missing", 1, (short) 1))).all().get();

        awaitRest(router);
        assertThat(read(kafka, "denied", 2)).containsExactlyInAnyOrder("a", "b");
        assertThat(read(kafka, "missing", 2)).containsExactlyInAnyOrder("a", "b");
      }
    }
  }

  private static AclBinding allow(ResourcePattern topic, AclOperation operation) {
    return new AclBinding(
        topic, new AccessControlEntry("User:*", "*", operation, AclPermissionType.ALLOW));
  }
}
