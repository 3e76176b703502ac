package io.starling.kafka.spool;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.header.Header;
import org.jspecify.annotations.Nullable;

/**
 * A Kafka record and its serialized form in the spool.
 *
 * @param document the id of the document whose rule created it
 * @param made the record
 */
public record RecordForm(String document, ProducerRecord<byte[], byte[]> made) {

  /** Stands for the document of a record that cannot be read. */
  public static final String UNKNOWN_DOCUMENT = "";

  private static final int NOTHING = -1;

  /** Serializes the record. */
  public byte[] write() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeUTF(document);
      out.writeUTF(made.topic());
      out.writeInt(made.partition() == null ? NOTHING : made.partition());
      out.writeLong(made.timestamp() == null ? 0 : made.timestamp());
      write(out, made.key());
      write(out, made.value());
      Header[] headers = made.headers().toArray();
      out.writeInt(headers.length);
      for (Header header : headers) {
        out.writeUTF(header.key());
        write(out, header.value());
      }
    } catch (IOException impossible) {
      throw new UncheckedIOException(impossible);
    }
    return bytes.toByteArray();
  }

  private static void write(DataOutputStream out, byte @Nullable [] value) throws IOException {
    out.writeInt(value == null ? NOTHING : value.length);
    if (value != null) {
      out.write(value);
    }
  }

  /** Returns the document of a written record, or else {@link #UNKNOWN_DOCUMENT}. */
  public static String documentOf(byte[] bytes) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      return in.readUTF();
    } catch (IOException _) {
      return UNKNOWN_DOCUMENT;
    }
  }

  /** Deserializes the output of {@link #write}. */
  public static RecordForm read(byte[] bytes) {
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      String document = in.readUTF();
      String topic = in.readUTF();
      int partition = in.readInt();
      long time = in.readLong();
      ProducerRecord<byte[], byte[]> made =
          new ProducerRecord<>(
              topic, partition == NOTHING ? null : partition, time, value(in), value(in));
      int headers = in.readInt();
      for (int i = 0; i < headers; i++) {
        made.headers().add(in.readUTF(), value(in));
      }
      return new RecordForm(document, made);
    } catch (IOException damaged) {
      throw new UncheckedIOException(damaged);
    }
  }

  private static byte @Nullable [] value(DataInputStream in) throws IOException {
    int length = in.readInt();
    return length == NOTHING ? null : in.readNBytes(length);
  }
}
