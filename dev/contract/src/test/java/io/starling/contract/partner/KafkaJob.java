package io.starling.contract.partner;

import static org.awaitility.Awaitility.await;

import io.starling.client.PublishRequest;
import io.starling.client.WampClient;
import io.starling.contract.Member;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/** A Kafka rule with its own connection, user and topic. */
final class KafkaJob implements PartnerJob {

  static final String IN =
      "consumers: [{topics: [%1$s], start: earliest, client_id: %1$s, action: {realm: shop, topic:"
          + " %2$s}}]";
  static final String OUT =
      "subscriptions: [{match: {realm: shop, topic: %2$s}, action: {topic: %1$s, options:"
          + " {client_id: %1$s}}}]";

  /** Each request is its own reply. */
  static final String CALL =
      "calls: [{match: {realm: shop, procedure: %2$s}, reply: {topic: %1$s}, action: {topic: %1$s,"
          + " options: {client_id: %1$s}}}]";

  private static final String PASSWORD = "kafka-password";

  private final Cell cell;
  private final KafkaServer server;
  private final String rule;
  private final Route route;
  private final TopicPartition partition;
  private long earlierRecords;
  private volatile boolean isAnswered;

  KafkaJob(Cell cell, KafkaServer server, String rule) throws IOException {
    this.cell = cell;
    this.server = server;
    this.rule = rule;
    this.route = server.route(cell);
    this.partition = new TopicPartition(cell.name(), 0);
  }

  Route route() {
    return route;
  }

  @Override
  public List<String> settings() {
    List<String> settings =
        new ArrayList<>(
            List.of(
                "brokers=" + route.address(),
                "login.username=" + cell.name(),
                "login.password=" + PASSWORD));
    if (cell.usesTls()) {
      settings.add("tls.ca=" + cell.certificates().authority());
    }
    return settings.stream().map(it -> "kafka.clients." + cell.name() + "." + it).toList();
  }

  @Override
  public void load(Member node) {
    if (route.current() == Failure.NONE) {
      prepare(Failure.NONE);
    }
    node.call(
            "kafka.load",
            "{id: " + cell.name() + ", " + rule.formatted(cell.name(), cell.topic()) + "}")
        .orFail();
  }

  @Override
  public void send(Member node, WampClient client) {
    if (rule.equals(OUT)) {
      client.publish(PublishRequest.to(cell.topic()).withArgs(1).withAcknowledge(false)).join();
    } else if (rule.equals(CALL)) {
      var _ = client.call(cell.topic(), 1).thenRun(() -> isAnswered = true);
    }
  }

  @Override
  public boolean hasWorked() {
    return rule.equals(CALL)
        ? isAnswered
        : (rule.equals(IN) ? committed() : end()) > earlierRecords;
  }

  @Override
  public void set(Failure failure) throws IOException {
    prepare(failure);
    route.set(failure);
  }

  private void prepare(Failure failure) {
    boolean hadTopic = hasTopic();
    earlierRecords = hadTopic ? end() : 0;
    isAnswered = false;
    server.broker().addScramUser(cell.name(), failure.refusesLogin() ? "another" : PASSWORD);
    // A user who can see the topic is refused only at the last step.
    AclOperation allowed =
        failure == Failure.PERMISSION_REFUSED ? AclOperation.DESCRIBE : AclOperation.ALL;
    AclBinding acl =
        new AclBinding(
            new ResourcePattern(ResourceType.TOPIC, cell.name(), PatternType.LITERAL),
            new AccessControlEntry("User:" + cell.name(), "*", allowed, AclPermissionType.ALLOW));
    join(server.admin().createAcls(List.of(acl)).all());
    if (!hadTopic && failure != Failure.TARGET_MISSING) {
      join(server.admin().createTopics(List.of(new NewTopic(cell.name(), 1, (short) 1))).all());
      await().until(this::hasTopic);
    }
    if (rule.equals(IN) && failure == Failure.NONE) {
      server.broker().write(cell.name(), Stream.of("1"));
    }
  }

  private boolean hasTopic() {
    return join(server.admin().listTopics().names()).contains(cell.name());
  }

  private long end() {
    return join(server
            .admin()
            .listOffsets(Map.of(partition, OffsetSpec.latest()))
            .partitionResult(partition))
        .offset();
  }

  private long committed() {
    OffsetAndMetadata offset =
        join(server
                .admin()
                .listConsumerGroupOffsets("starling-" + cell.name())
                .partitionsToOffsetAndMetadata())
            .get(partition);
    return offset == null ? 0 : offset.offset();
  }

  private static <T> T join(KafkaFuture<T> answer) {
    return answer.toCompletionStage().toCompletableFuture().join();
  }

  @Override
  public String refusal(Failure failure) {
    return switch (failure) {
      case TARGET_MISSING -> "has no topic";
      case PERMISSION_REFUSED -> "Not authorized";
      default -> "(?i)authentication failed";
    };
  }

  @Override
  public void close() throws IOException {
    route.close();
  }
}
