package io.starling.mqtt.persistent.replica;

import static io.starling.mqtt.persistent.replica.Fields.readBytes;
import static io.starling.mqtt.persistent.replica.Fields.readList;
import static io.starling.mqtt.persistent.replica.Fields.readNumber;
import static io.starling.mqtt.persistent.replica.Fields.readOptional;
import static io.starling.mqtt.persistent.replica.Fields.readString;
import static io.starling.mqtt.persistent.replica.Fields.writeBytes;
import static io.starling.mqtt.persistent.replica.Fields.writeList;
import static io.starling.mqtt.persistent.replica.Fields.writeNumber;
import static io.starling.mqtt.persistent.replica.Fields.writeOptional;
import static io.starling.mqtt.persistent.replica.Fields.writeString;

import io.netty.buffer.ByteBuf;
import io.starling.mqtt.packet.MessageProperties;
import io.starling.mqtt.packet.MqttMessage;
import io.starling.mqtt.persistent.state.Content;
import io.starling.mqtt.persistent.state.Provenance;
import io.starling.mqtt.persistent.state.Receipt;
import io.starling.mqtt.topic.Topic;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Encodes messages. */
final class ContentCodec {

  private ContentCodec() {}

  /** Writes a content that ends its entry or its message. */
  static void write(ByteBuf out, Content content) {
    writeAll(out, List.of(content));
  }

  static Content read(ByteBuf in) {
    return readAll(in, 1).getFirst();
  }

  /**
   * The provenances and then their flags come last, and a batch can lack either. Nothing else may
   * follow.
   */
  static void writeAll(ByteBuf out, List<Content> contents) {
    contents.forEach(content -> writeBody(out, content));
    contents.forEach(content -> writeProvenance(out, content.provenance()));
    contents.forEach(content -> out.writeBoolean(content.provenance().followsEvents()));
  }

  static List<Content> readAll(ByteBuf in, int count) {
    List<Content> contents = new ArrayList<>(count);
    while (contents.size() < count) {
      contents.add(readBody(in));
    }
    if (in.isReadable()) {
      contents.replaceAll(content -> content.with(readProvenance(in)));
    }
    if (in.isReadable()) {
      contents.replaceAll(each -> each.with(each.provenance().followingEvents(in.readBoolean())));
    }
    return contents;
  }

  private static void writeProvenance(ByteBuf out, Provenance provenance) {
    writeNumber(out, provenance.publication());
    writeOptional(out, provenance.eligibleRoles(), ContentCodec::writeRoles);
    writeRoles(out, provenance.excludedRoles());
  }

  private static Provenance readProvenance(ByteBuf in) {
    return new Provenance(
        readNumber(in), readOptional(in, ContentCodec::readRoles), readRoles(in), true);
  }

  private static void writeRoles(ByteBuf out, Set<String> roles) {
    writeList(out, roles, Fields::writeString);
  }

  private static Set<String> readRoles(ByteBuf in) {
    List<String> roles = readList(in, Fields::readString);
    return roles.isEmpty() ? Set.of() : new HashSet<>(roles);
  }

  private static void writeBody(ByteBuf out, Content content) {
    writeMessage(out, content.message());
    int[] ids = content.subscriptionIds();
    writeOptional(
        out,
        ids == null ? null : Arrays.stream(ids).asLongStream().boxed().toList(),
        (to, all) -> writeList(to, all, Fields::writeNumber));
    writeNumber(out, content.publisher());
    writeOptional(out, content.receipt(), ContentCodec::writeReceipt);
  }

  private static Content readBody(ByteBuf in) {
    MqttMessage message = readMessage(in);
    List<Integer> ids = readOptional(in, from -> readList(from, Fields::readInt));
    return new Content(
        message,
        ids == null ? null : ids.stream().mapToInt(Integer::intValue).toArray(),
        readNumber(in),
        readOptional(in, ContentCodec::readReceipt),
        Provenance.UNKNOWN);
  }

  static void writeReceipt(ByteBuf out, Receipt receipt) {
    writeNumber(out, receipt.number());
    out.writeShort(receipt.packetId()).writeInt(receipt.checksum()).writeLong(receipt.epoch());
    writeNumber(out.writeLong(receipt.origin()), receipt.sequence());
  }

  static Receipt readReceipt(ByteBuf in) {
    return new Receipt(
        readNumber(in),
        in.readUnsignedShort(),
        in.readInt(),
        in.readLong(),
        in.readLong(),
        readNumber(in));
  }

  static void writeMessage(ByteBuf out, MqttMessage message) {
    writeBytes(out, message.topic().utf8());
    out.writeByte(message.qos()).writeBoolean(message.retain());
    MessageProperties properties = message.properties();
    writeOptional(out, properties.isEmpty() ? null : properties, ContentCodec::writeProperties);
    writeBytes(out, message.payload());
  }

  static MqttMessage readMessage(ByteBuf in) {
    return new MqttMessage(
        Topic.of(readString(in)),
        in.readByte(),
        in.readBoolean(),
        in.readBoolean() ? readProperties(in) : MessageProperties.NONE,
        readBytes(in));
  }

  private static void writeProperties(ByteBuf out, MessageProperties properties) {
    out.writeByte(properties.payloadFormat()).writeLong(properties.expirySeconds());
    writeOptional(out, properties.contentType(), Fields::writeString);
    writeOptional(out, properties.responseTopic(), Fields::writeString);
    writeOptional(out, properties.correlationData(), Fields::writeBytes);
    writeList(
        out,
        properties.user(),
        (to, user) -> {
          writeString(to, user.name());
          writeString(to, user.value());
        });
  }

  private static MessageProperties readProperties(ByteBuf in) {
    return new MessageProperties(
        in.readByte(),
        in.readLong(),
        readOptional(in, Fields::readString),
        readOptional(in, Fields::readString),
        readOptional(in, Fields::readBytes),
        readList(
            in, from -> new MessageProperties.UserProperty(readString(from), readString(from))));
  }
}
