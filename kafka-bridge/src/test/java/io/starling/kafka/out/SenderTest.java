package io.starling.kafka.out;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.kafka.out.Sender.Outcome;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.BufferExhaustedException;
import org.apache.kafka.clients.producer.Callback;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.MetricName;
import org.apache.kafka.common.errors.RecordTooLargeException;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.junit.jupiter.api.Test;

/** What becomes of records that the producer does not take. */
class SenderTest {

  private static final TimeoutException NO_SUCH_TOPIC =
      new TimeoutException("not present", new UnknownTopicOrPartitionException());
  private static final TimeoutException SILENCE = new TimeoutException("not present");

  private final List<String> told = new ArrayList<>();
  private double connections = 1;
  private long now;
  private Exception refusal = NO_SUCH_TOPIC;
  private boolean isLater;
  private Throwable thrown;
  private Callback taken;
  private int partitions;
  private final Sender sender =
      new Sender(() -> now, (_, thrown) -> told.add("threw " + thrown.getMessage()));

  /** A producer that refuses what it is given, at once or later. */
  @SuppressWarnings("unchecked")
  private final Producer<byte[], byte[]> producer =
      (Producer<byte[], byte[]>)
          Proxy.newProxyInstance(
              getClass().getClassLoader(),
              new Class<?>[] {Producer.class},
              (_, method, arguments) ->
                  switch (method.getName()) {
                    case "metrics" ->
                        Map.of(
                            new MetricName("connection-count", "", "", Map.of()),
                            metric(1),
                            new MetricName("connection-creation-total", "", "", Map.of()),
                            metric(connections));
                    case "partitionsFor" -> Collections.nCopies(partitions, null);
                    case "send" -> {
                      taken = (Callback) arguments[1];
                      if (thrown != null) {
                        throw thrown;
                      }
                      if (!isLater) {
                        taken.onCompletion(null, refusal);
                      }
                      yield new CompletableFuture<>();
                    }
                    default -> throw new AssertionError(method);
                  });

  private static Metric metric(double value) {
    return new Metric() {
      @Override
      public MetricName metricName() {
        throw new AssertionError("nobody asks");
      }

      @Override
      public Object metricValue() {
        return value;
      }
    };
  }

  private Outcome send(Integer partition) {
    return sender.send(
        producer,
        new ProducerRecord<>("later", partition, null, new byte[0]),
        new Sender.Fate() {
          @Override
          public void arrived() {
            told.add("arrived");
          }

          @Override
          public void failed(String reason) {
            told.add(reason);
          }

          @Override
          public void topicRefused(String reason) {}

          @Override
          public void cameBack() {
            told.add("came back");
          }
        });
  }

  /** Tries for a while, once a second, until the sender is done with the record. */
  private Outcome send(Duration patience) {
    Outcome outcome = Outcome.AWAY;
    for (long end = now + patience.toNanos();
        now < end && outcome != Outcome.DONE;
        now += Duration.ofSeconds(1).toNanos()) {
      outcome = send((Integer) null);
    }
    return outcome;
  }

  /** Nothing is sent for a while. */
  private void rest(Duration time) {
    for (long end = now + time.toNanos(); now < end; now += Duration.ofSeconds(1).toNanos()) {
      sender.watch();
    }
  }

  @Test
  void aBrokerThatHasJustStartedMayMakeTheTopicLater() {
    assertThat(send(Duration.ofSeconds(59))).isEqualTo(Outcome.EARLY);
    connections++; // It was started once more.
    assertThat(send(Duration.ofSeconds(59))).isEqualTo(Outcome.EARLY);
    assertThat(told).isEmpty();
  }

  @Test
  void aTopicThatDoesNotComeFailsItsRecords() {
    assertThat(send(Duration.ofSeconds(70))).isEqualTo(Outcome.DONE);
    assertThat(send(Duration.ofSeconds(1))).isEqualTo(Outcome.DONE);
    assertThat(told).containsExactly("Kafka has no topic later", "Kafka has no topic later");
  }

  @Test
  void whereTheConnectionIsOldAMissingTopicFailsAtOnce() {
    refusal = null;
    send((Integer) null);
    rest(Duration.ofSeconds(2));
    connections++;
    rest(Duration.ofSeconds(62));
    refusal = NO_SUCH_TOPIC;

    assertThat(send((Integer) null)).isEqualTo(Outcome.DONE);
    assertThat(told).containsExactly("arrived", "Kafka has no topic later");
  }

  /** The producer is not asked for the topic all the time, since that may take a second. */
  @Test
  void aTopicThatMayComeIsAskedForNowAndThen() {
    assertThat(send((Integer) null)).isEqualTo(Outcome.EARLY);
    assertThat(sender.isEarly("later")).isTrue();
    refusal = null;
    assertThat(send((Integer) null)).isEqualTo(Outcome.EARLY);

    rest(Duration.ofSeconds(2));
    assertThat(sender.isEarly("later")).isFalse();
    assertThat(send((Integer) null)).isEqualTo(Outcome.DONE);
    assertThat(told).containsExactly("arrived");
  }

  @Test
  void whoeverMayNotWriteToATopicMayGetTheRightLater() {
    refusal = new TopicAuthorizationException("later");
    assertThat(send(Duration.ofSeconds(59))).isEqualTo(Outcome.EARLY);
    assertThat(send(Duration.ofSeconds(11))).isEqualTo(Outcome.DONE);
    assertThat(told).containsExactly("Kafka does not let this node write to the topic later");
  }

  /** None of these says anything of the topic. */
  @Test
  void aSilentBrokerAFullBufferAndAFailedLoginPass() {
    for (Exception passing :
        List.of(
            SILENCE,
            new BufferExhaustedException("no memory"),
            new SaslAuthenticationException("no such user"))) {
      refusal = passing;
      assertThat(send(Duration.ofHours(1))).isEqualTo(Outcome.AWAY);
    }
    assertThat(told).isEmpty();
  }

  @Test
  void aPartitionThatIsNotThereFailsItsRecordsAlone() {
    refusal = SILENCE;
    partitions = 4;
    assertThat(send(7)).isEqualTo(Outcome.DONE);
    assertThat(told).containsExactly("there are only 4 partitions in the Kafka topic later");

    assertThat(send(3)).isEqualTo(Outcome.AWAY);
    assertThat(send((Integer) null)).isEqualTo(Outcome.AWAY);
    assertThat(send(4)).isEqualTo(Outcome.DONE);
  }

  @Test
  void aRecordThatKafkaNeverTakesFailsAtOnce() {
    refusal = new RecordTooLargeException("too large");
    assertThat(send((Integer) null)).isEqualTo(Outcome.DONE);
    assertThat(told).containsExactly("too large");
  }

  @Test
  void whatAProducerHasWhenItEndsComesBack() {
    isLater = true;
    assertThat(send((Integer) null)).isEqualTo(Outcome.DONE);

    taken.onCompletion(null, new KafkaException("closed"));

    assertThat(told).containsExactly("came back");
  }

  /** It fails the record later all the same, which is somewhere else by then. */
  @Test
  void aProducerThatThrowsHasNotTakenTheRecord() {
    thrown = new KafkaException("an error");
    assertThat(send((Integer) null)).isEqualTo(Outcome.AWAY);

    taken.onCompletion(null, new KafkaException("an error"));

    assertThat(told).containsExactly("threw an error");
  }

  @Test
  void aRecordForWhichThereIsNoMemoryIsTriedAgain() {
    thrown = new OutOfMemoryError("Java heap space");
    assertThat(send((Integer) null)).isEqualTo(Outcome.AWAY);
    assertThat(sender.cause()).hasMessage("Java heap space");

    taken.onCompletion(null, null);

    assertThat(told).isEmpty();
  }

  @Test
  void aRecordAtWhichTheProducerBreaksFailsAlone() {
    thrown = new StackOverflowError();
    assertThat(send((Integer) null)).isEqualTo(Outcome.DONE);

    taken.onCompletion(null, null);

    assertThat(told).containsExactly("java.lang.StackOverflowError");
  }
}
