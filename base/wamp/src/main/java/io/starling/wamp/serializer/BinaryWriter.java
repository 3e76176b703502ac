package io.starling.wamp.serializer;

import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.uri.Uri;

/** The base for MessagePack and CBOR, in which each value's header has its length. */
abstract class BinaryWriter extends TokenWriter {

  private int openedAt;
  private int openedPairs;

  BinaryWriter(SerializerFormat format) {
    super(format);
  }

  abstract void textHead(int count);

  abstract void binaryHead(int count);

  abstract int dictHeadLength(int pairs);

  @Override
  final void beginRaw() {}

  @Override
  final void endList() {}

  @Override
  final void endDict() {}

  @Override
  final void endKey() {}

  @Override
  final void openDict() {
    openedAt = length;
    openedPairs = 0;
    beginDict(0);
  }

  @Override
  final void closeDict() {
    replaceHead(openedAt, true, openedPairs);
  }

  /** Replaces a one-byte placeholder header, and shifts the entries if the real one is longer. */
  final void replaceHead(int position, boolean isDict, int size) {
    int longer = dictHeadLength(size) - 1; // A list's head has the same length.
    int end = length + longer;
    if (longer > 0) {
      ensure(longer);
      int from = position + 1;
      System.arraycopy(bytes, from, bytes, from + longer, length - from);
    }
    length = position;
    if (isDict) {
      beginDict(size);
    } else {
      beginList(size);
    }
    length = end;
  }

  @Override
  final void key(byte[] name) {
    openedPairs++;
    text(name, 0, name.length);
  }

  @Override
  final void countKey() {
    openedPairs++;
  }

  @Override
  final void string(String value) {
    int count = Utf8.encodedLength(value);
    textHead(count);
    ensure(count);
    length = Utf8.encode(value, count, bytes, length);
  }

  @Override
  final void text(byte[] source, int from, int count) {
    textHead(count);
    put(source, from, count);
  }

  @Override
  final void uri(Uri value) {
    int count = value.byteLength();
    textHead(count);
    ensure(count);
    value.copyTo(bytes, length);
    length += count;
  }

  @Override
  final void binary(byte[] source, int from, int count) {
    binaryHead(count);
    put(source, from, count);
  }
}
