package io.starling.mqtt.persistent.replica;

import static io.starling.mqtt.persistent.replica.Fields.encode;
import static io.starling.mqtt.persistent.replica.Fields.readCount;
import static io.starling.mqtt.persistent.replica.Fields.readInt;
import static io.starling.mqtt.persistent.replica.Fields.readList;
import static io.starling.mqtt.persistent.replica.Fields.readNumber;
import static io.starling.mqtt.persistent.replica.Fields.readOptional;
import static io.starling.mqtt.persistent.replica.Fields.readString;
import static io.starling.mqtt.persistent.replica.Fields.readVector;
import static io.starling.mqtt.persistent.replica.Fields.writeList;
import static io.starling.mqtt.persistent.replica.Fields.writeNumber;
import static io.starling.mqtt.persistent.replica.Fields.writeOptional;
import static io.starling.mqtt.persistent.replica.Fields.writeString;
import static io.starling.mqtt.persistent.replica.Fields.writeVector;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.starling.mqtt.packet.Packet;
import io.starling.mqtt.persistent.state.Batch;
import io.starling.mqtt.persistent.state.Change;
import io.starling.mqtt.persistent.state.Content;
import io.starling.mqtt.persistent.state.DelayedWill;
import io.starling.mqtt.persistent.state.Owner;
import io.starling.mqtt.persistent.state.Progress;
import io.starling.mqtt.persistent.state.Receipts;
import io.starling.mqtt.persistent.state.SessionRecord;
import io.starling.mqtt.persistent.state.StoredMessage;
import io.starling.mqtt.persistent.state.Subscription;
import io.starling.mqtt.persistent.state.SubscriptionSet;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Encodes batches. The journal keeps each message's content in an entry of its own. */
final class BatchCodec {

  private static final int UPDATE = 1;
  private static final int ENQUEUE = 2;
  private static final int ADVANCE = 3;
  private static final int ENQUEUE_WITHOUT_CONTENT = 4;

  private static final List<SessionRecord.State> STATES = List.of(SessionRecord.State.values());
  private static final List<Progress.Step> STEPS = List.of(Progress.Step.values());

  private BatchCodec() {}

  /** Encodes a batch with the content of its messages, which must be in memory. */
  static byte[] forNetwork(Batch batch) {
    return encode(
        out -> {
          write(out, batch);
          ContentCodec.writeAll(
              out,
              batch.messages().stream()
                  .map(message -> Objects.requireNonNull(message.content()))
                  .toList());
        });
  }

  static Batch fromNetwork(byte[] bytes) {
    ByteBuf in = Unpooled.wrappedBuffer(bytes);
    Batch batch = read(in);
    List<StoredMessage> messages = batch.messages();
    Iterator<Content> contents = ContentCodec.readAll(in, messages.size()).iterator();
    messages.forEach(message -> message.setContent(contents.next()));
    return batch;
  }

  static void write(ByteBuf out, Batch batch) {
    writeList(out, batch.changes(), BatchCodec::writeChange);
    writeVector(out, batch.floor());
    writeVector(out, batch.reached());
  }

  static Batch read(ByteBuf in) {
    return new Batch(readList(in, BatchCodec::readChange), readVector(in), readVector(in));
  }

  private static void writeChange(ByteBuf out, Change change) {
    switch (change) {
      case Change.Update update ->
          writeRecord(out.writeByte(UPDATE).writeLong(update.id()), update.record());
      case Change.Enqueue enqueue ->
          writeEnqueue(
              out.writeByte(enqueue.hasContent() ? ENQUEUE : ENQUEUE_WITHOUT_CONTENT), enqueue);
      case Change.Advance advance -> {
        writeVector(out.writeByte(ADVANCE).writeLong(advance.id()), advance.done());
        writeProgress(out, advance.progress());
      }
    }
  }

  private static Change readChange(ByteBuf in) {
    int kind = in.readByte();
    return switch (kind) {
      case UPDATE -> new Change.Update(in.readLong(), readRecord(in));
      case ENQUEUE -> readEnqueue(in);
      case ENQUEUE_WITHOUT_CONTENT -> readEnqueue(in).withoutContent();
      case ADVANCE -> new Change.Advance(in.readLong(), readVector(in), readProgress(in));
      default -> throw new IllegalArgumentException("unknown kind of change: " + kind);
    };
  }

  private static void writeEnqueue(ByteBuf out, Change.Enqueue enqueue) {
    StoredMessage message = enqueue.message();
    writeString(out, message.realm());
    writeNumber(out.writeLong(message.origin()), message.sequence());
    writeNumber(out.writeLong(message.stamp()), message.millis());
    writeNumber(out, message.size());
    writeNumber(out, enqueue.targets().length);
    for (long target : enqueue.targets()) {
      out.writeLong(target);
    }
  }

  private static Change.Enqueue readEnqueue(ByteBuf in) {
    StoredMessage message =
        new StoredMessage(
            readString(in).intern(),
            in.readLong(),
            readNumber(in),
            in.readLong(),
            readNumber(in),
            readInt(in));
    long[] targets = new long[readCount(in)];
    Arrays.setAll(targets, _ -> in.readLong());
    return new Change.Enqueue(message, targets);
  }

  // Records.

  private static void writeRecord(ByteBuf out, SessionRecord record) {
    writeOwner(out, record.owner());
    SessionRecord.Version version = record.version();
    writeNumber(out.writeLong(version.epoch()), version.revision());
    out.writeLong(version.writer()).writeByte(STATES.indexOf(record.state()));
    writeString(out, record.node());
    writeNumber(out, record.routerSession());
    writeNumber(out, record.sinceMillis());
    writeNumber(out, record.expirySeconds());
    writeSubscriptions(out, record.subscriptionSet());
    writeOptional(out, record.will(), BatchCodec::writeWill);
  }

  private static SessionRecord readRecord(ByteBuf in) {
    return new SessionRecord(
        readOwner(in),
        new SessionRecord.Version(in.readLong(), readNumber(in), in.readLong()),
        STATES.get(in.readByte()),
        readString(in),
        readNumber(in),
        readNumber(in),
        readNumber(in),
        readSubscriptions(in),
        readOptional(in, BatchCodec::readWill));
  }

  private static void writeOwner(ByteBuf out, Owner owner) {
    writeString(out, owner.realm());
    writeNumber(out, owner.incarnation());
    writeOptional(out, owner.user(), Fields::writeString);
    writeString(out, owner.clientId());
    writeNumber(out, owner.userCreatedMillis());
    writeString(out, owner.role());
  }

  private static Owner readOwner(ByteBuf in) {
    return new Owner(
        readString(in),
        readInt(in),
        readOptional(in, Fields::readString),
        readString(in),
        readNumber(in),
        readString(in));
  }

  private static void writeSubscriptions(ByteBuf out, SubscriptionSet set) {
    writeList(out, set.subscriptions(), BatchCodec::writeSubscription);
    set.stamps().forEach(out::writeLong);
    writeList(
        out,
        set.removals().entrySet(),
        (to, removal) -> {
          writeString(to, removal.getKey());
          to.writeLong(removal.getValue());
        });
    out.writeLong(set.horizon());
  }

  private static SubscriptionSet readSubscriptions(ByteBuf in) {
    List<Subscription> subscriptions = readList(in, BatchCodec::readSubscription);
    List<Long> stamps = new ArrayList<>();
    subscriptions.forEach(_ -> stamps.add(in.readLong()));
    Map<String, Long> removals = new HashMap<>();
    for (int left = readCount(in); left > 0; left--) {
      removals.put(readString(in), in.readLong());
    }
    return new SubscriptionSet(subscriptions, stamps, removals, in.readLong());
  }

  private static void writeSubscription(ByteBuf out, Subscription subscription) {
    Packet.SubscriptionOptions options = subscription.options();
    writeString(out, subscription.filter());
    out.writeBoolean(subscription.excludesParent()).writeByte(options.qos());
    out.writeBoolean(options.noLocal()).writeBoolean(options.retainAsPublished());
    writeNumber(out, options.identifier());
  }

  private static Subscription readSubscription(ByteBuf in) {
    return new Subscription(
        readString(in),
        in.readBoolean(),
        new Packet.SubscriptionOptions(
            in.readByte(),
            in.readBoolean(),
            in.readBoolean(),
            Packet.RetainHandling.NEVER,
            readInt(in)));
  }

  private static void writeWill(ByteBuf out, DelayedWill will) {
    ContentCodec.writeMessage(out, will.message());
    writeNumber(out, will.delaySeconds());
    writeString(out, will.subject());
    writeList(out, will.roles(), Fields::writeString);
    out.writeBoolean(will.isVouched());
  }

  private static DelayedWill readWill(ByteBuf in) {
    return new DelayedWill(
        ContentCodec.readMessage(in),
        readNumber(in),
        readString(in),
        Set.copyOf(readList(in, Fields::readString)),
        in.readBoolean());
  }

  // Progress.

  private static void writeProgress(ByteBuf out, Progress progress) {
    writeNumber(out, progress.epoch());
    writeNumber(out, progress.revision());
    List<Long> origins =
        progress.flights().stream().map(Progress.Flight::origin).distinct().toList();
    writeList(out, origins, ByteBuf::writeLong);
    writeList(
        out,
        progress.flights(),
        (to, flight) -> {
          writeNumber(to, origins.indexOf(flight.origin()));
          writeNumber(to, flight.sequence());
          to.writeShort(flight.packetId()).writeByte(STEPS.indexOf(flight.step()));
        });
    writeList(out, progress.staleIds(), ByteBuf::writeShort);
    Receipts receipts = progress.receipts();
    writeNumber(out, receipts.count());
    writeList(out, receipts.unreleased(), ContentCodec::writeReceipt);
    writeList(out, receipts.strays(), ContentCodec::writeReceipt);
    writeList(out, receipts.repeats(), ContentCodec::writeReceipt);
  }

  private static Progress readProgress(ByteBuf in) {
    long epoch = readNumber(in);
    long revision = readNumber(in);
    List<Long> origins = readList(in, ByteBuf::readLong);
    List<Progress.Flight> flights =
        readList(
            in,
            from ->
                new Progress.Flight(
                    origins.get(readInt(from)),
                    readNumber(from),
                    from.readUnsignedShort(),
                    STEPS.get(from.readByte())));
    Set<Integer> staleIds = Set.copyOf(readList(in, ByteBuf::readUnsignedShort));
    Receipts receipts =
        new Receipts(
            readNumber(in),
            readList(in, ContentCodec::readReceipt),
            readList(in, ContentCodec::readReceipt),
            readList(in, ContentCodec::readReceipt));
    return new Progress(
        epoch,
        revision,
        flights,
        staleIds,
        receipts.equals(Receipts.NONE) ? Receipts.NONE : receipts);
  }
}
