package io.starling.bench.load;

import io.netty.channel.Channel;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * A client of NATS. A call is a message with a reply subject. NATS confirms no subscription, so
 * each setup request is followed by a PING, and its PONG is the confirmation.
 *
 * <p>Acknowledgements and positions need a JetStream stream that stores the topics. Publications
 * have no deduplication ids, because Starling deduplicates no anonymous ones.
 */
class NatsSession extends Client {

  private static final AtomicInteger INBOXES = new AtomicInteger();
  private static final int INBOX_SUBSCRIPTION = 9_000_001;
  private static final byte[] PUB = Bytes.of("PUB ");
  private static final int CRLF_BYTES = 2;

  /** A server without accounts ignores the user. */
  private static final String CONNECT =
      "CONNECT"
          + " {\"verbose\":false,\"pedantic\":false,\"protocol\":1,\"user\":\"USER\",\"pass\":\"USER\"}";

  /** Like an ordered consumer, but without the cost of flow control and heartbeats. */
  private static final String CONSUMER =
      """
      {"stream_name":"STREAM","config":{"filter_subject":"TOPIC","deliver_subject":"INBOX",\
      "deliver_policy":"new","ack_policy":"none","mem_storage":true,"num_replicas":1}}\
      """;

  /** The prebuilt parts of a workload's messages. */
  static final class Messages {
    final SessionOptions options;
    final String connect;
    final List<String> procedures;
    final List<String> topics;
    final List<byte[]> call;
    final List<byte[]> publish;
    final byte[] lengthAndPayload;
    final int[] stampDistances;

    Messages(Workload workload, SessionOptions options) {
      this.options = options;
      connect = CONNECT.replace("USER", options.realm);
      procedures = workload.procedures().toList();
      topics = workload.topics().toList();
      call = workload.procedures().map(subject -> Bytes.of("PUB " + subject + " ")).toList();
      String beforeReply = options.acknowledge ? " " : "";
      publish = workload.topics().map(subject -> Bytes.of("PUB " + subject + beforeReply)).toList();
      lengthAndPayload =
          Bytes.of(" " + workload.payloadBytes() + "\r\n" + workload.payload() + "\r\n");
      stampDistances = Stamp.distancesIn(lengthAndPayload);
    }
  }

  private final Messages messages;
  private final String inbox = "_INBOX.b" + INBOXES.getAndIncrement() + ".";
  private final byte[] replySubject =
      Arrays.copyOf(Bytes.of(inbox), inbox.length() + Codec.NUMBER_BYTES_MAX);
  private boolean connectSent;
  private boolean inboxSubscribed;
  private boolean isCallee;

  NatsSession(Loop loop, Channel channel, Messages messages) {
    super(loop, channel);
    this.messages = messages;
  }

  @Override
  CompletableFuture<Long> register(int procedure) {
    isCallee = true;
    return subscribeTo(messages.procedures.get(procedure));
  }

  @Override
  CompletableFuture<Long> unregister(long registration) {
    send("UNSUB " + registration + "\r\nPING");
    return replyTo(nextRequest());
  }

  @Override
  CompletableFuture<Long> subscribe(int topic) {
    String subject = messages.topics.get(topic);
    return messages.options.positions ? consume(subject) : subscribeTo(subject);
  }

  private CompletableFuture<Long> consume(String subject) {
    String stream = messages.options.stream;
    String target = "events" + inbox + nextRequest();
    String consumer =
        CONSUMER.replace("STREAM", stream).replace("TOPIC", subject).replace("INBOX", target);
    byte[] start = Bytes.of("PUB $JS.API.CONSUMER.CREATE." + stream + " ");
    byte[] end = Bytes.of(" " + consumer.length() + "\r\n" + consumer + "\r\n");
    return subscribeTo(target).thenCompose(_ -> replyTo(request(start, end)));
  }

  /** The request id is also the subscription's id. */
  private CompletableFuture<Long> subscribeTo(String subject) {
    long request = nextRequest();
    send("SUB " + subject + " " + request + "\r\nPING");
    return replyTo(request);
  }

  @Override
  long call(int procedure) {
    return request(messages.call.get(procedure), messages.lengthAndPayload);
  }

  /** Sends a message with a reply subject between its two parts, and returns the request id. */
  private long request(byte[] start, byte[] end) {
    if (!inboxSubscribed) {
      inboxSubscribed = true;
      send("SUB " + inbox + "* " + INBOX_SUBSCRIPTION);
    }
    long request = nextRequest();
    int length = Bytes.putDecimal(replySubject, inbox.length(), request);
    out().writeBytes(start).writeBytes(replySubject, 0, length).writeBytes(end);
    return request;
  }

  @Override
  void publish(int topic, long stamp) {
    if (messages.options.acknowledge) {
      request(messages.publish.get(topic), messages.lengthAndPayload);
    } else {
      out().writeBytes(messages.publish.get(topic)).writeBytes(messages.lengthAndPayload);
    }
    for (int distance : messages.stampDistances) {
      Stamp.write(stamp, out(), distance);
    }
  }

  private void send(String line) {
    out().writeBytes(Bytes.of(line + "\r\n"));
  }

  @Override
  int readFrame(byte[] bytes, int from, int to) {
    int lineEnd = Bytes.find(bytes, from, to, '\r');
    if (lineEnd + CRLF_BYTES > to) {
      return from;
    }
    if (bytes[from] == 'M') {
      return readMessage(bytes, from, lineEnd, to);
    }
    String line = Bytes.text(bytes, from, lineEnd);
    if (line.equals("PING")) {
      send("PONG");
    } else if (line.equals("PONG")) {
      confirm(oldestRequest(), oldestRequest());
    } else if (!line.startsWith("INFO")) {
      throw new IllegalStateException("the server sent " + line);
    } else if (!connectSent) {
      connectSent = true;
      send(messages.connect + "\r\nPING");
    }
    return lineEnd + CRLF_BYTES;
  }

  /** Reads {@code MSG subject subscription [reply] length} and its payload. */
  private int readMessage(byte[] bytes, int from, int lineEnd, int to) {
    int payload = lineEnd + CRLF_BYTES;
    int payloadEnd = payload + (int) Bytes.decimalBefore(bytes, lineEnd);
    if (payloadEnd + CRLF_BYTES > to) {
      return from;
    }
    int subject = Bytes.find(bytes, from, lineEnd, ' ') + 1;
    int subjectEnd = Bytes.find(bytes, subject, lineEnd, ' ');
    if (isCallee) {
      int reply = Bytes.find(bytes, subjectEnd + 1, lineEnd, ' ') + 1;
      int replyEnd = Bytes.find(bytes, reply, lineEnd, ' ');
      out()
          .writeBytes(PUB)
          .writeBytes(bytes, reply, replyEnd - reply)
          .writeBytes(messages.lengthAndPayload);
    } else if (bytes[subject] == '_') { // Only the inbox starts with an underscore.
      if (messages.options.acknowledge) {
        checkJetStreamReply(Bytes.text(bytes, payload, payloadEnd));
      }
      answered(Bytes.decimalBefore(bytes, subjectEnd));
    } else {
      listener().event(Stamp.read(bytes, payload, payloadEnd));
    }
    return payloadEnd + CRLF_BYTES;
  }

  private static void checkJetStreamReply(String reply) {
    if (reply.contains("\"error\"")) {
      throw new IllegalStateException("the server sent " + reply);
    }
  }
}
