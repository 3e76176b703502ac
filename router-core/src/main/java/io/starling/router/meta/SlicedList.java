package io.starling.router.meta;

import io.netty.buffer.Unpooled;
import io.starling.router.port.MemoryHolder;
import io.starling.router.port.MemoryRefusal;
import io.starling.router.port.Reservation;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.EncodedPayload.Transcodings.Part;
import io.starling.wamp.message.EncodedValue;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.ReadableValues;
import io.starling.wamp.serializer.ValueCodec;
import io.starling.wamp.uri.Uri;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Answers a call with a list of dicts that can take too long to encode at once. It encodes one
 * slice at a time, and the loop serves its other sessions in between. The final message only copies
 * bytes.
 *
 * <p>Threads: belongs to the caller's loop.
 */
public final class SlicedList {

  private static final int SLICE_BYTES = 64 << 10;

  /** The objects around an encoded item. */
  private static final int ITEM_BYTES = 128;

  private final MetaCall call;
  private final Iterator<? extends Map<String, ?>> items;
  private final SerializerFormat format;
  private final ValueCodec codec;
  private final Reservation memory;
  private final List<Object> encoded = new ArrayList<>();

  private SlicedList(
      MetaCall call, Uri realm, Iterator<? extends Map<String, ?>> items, SerializerFormat format) {
    this.call = call;
    this.items = items;
    this.format = format;
    this.codec = new ValueCodec(format);
    this.memory = call.loop().budget().account(realm, MemoryHolder.REQUESTS).open();
  }

  /** Answers now or later. A caller inside the node has no serializer, and gets the values. */
  public static void answer(MetaCall call, Uri realm, Stream<? extends Map<String, ?>> items) {
    SerializerFormat format = call.caller().link().format();
    if (format == null) {
      call.result(items.toList());
    } else {
      new SlicedList(call, realm, items.iterator(), format).step();
    }
  }

  private void step() {
    boolean continues = false;
    try {
      long bytes = encodeSlice();
      if (!items.hasNext()) {
        call.result(encoded);
      } else if (call.caller().isOpen()) {
        memory.accept(bytes);
        call.loop().defer(() -> call.attempt(this::step));
        continues = true;
      }
    } catch (MemoryRefusal refusal) {
      call.refuse(refusal.error(), refusal.text());
    } finally {
      if (!continues) {
        memory.close();
      }
    }
  }

  private long encodeSlice() {
    var readable = new ReadableValues(call.loop().payloads(), format, Integer.MAX_VALUE);
    long size = 0;
    while (size < SLICE_BYTES && items.hasNext()) {
      byte[] bytes = codec.write(readable.item(items.next()));
      var payload =
          new EncodedPayload(format, Unpooled.wrappedBuffer(bytes), 0, 0, 0, bytes.length);
      encoded.add(new EncodedValue(payload, Part.KWARGS));
      size += bytes.length + ITEM_BYTES;
    }
    return size;
  }
}
