package io.starling.settings.binding;

import io.starling.settings.FileTrouble;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * A file, a pipe or standard input that can be read more than once. A short stream is kept in
 * memory, so it needs no writable folder. A long one is copied to a private temporary file.
 */
sealed interface RepeatableInput extends Closeable {

  int MEMORY_MAX = 4 << 20;

  /** Returns a stream from the start, which replaces the previous one and must not be closed. */
  InputStream fromStart() throws IOException;

  /** Opens a file, or standard input for {@code -}. Standard input stays open. */
  static RepeatableInput open(Path file) throws IOException {
    Path temporary = Path.of(System.getProperty("java.io.tmpdir"));
    if (file.equals(TextFile.STANDARD_INPUT)) {
      return copyOf(System.in, temporary);
    }
    if (Files.isRegularFile(file)) {
      return new OnDisk(FileChannel.open(file));
    }
    try (InputStream in = Files.newInputStream(file)) {
      return copyOf(in, temporary);
    }
  }

  /** Reads a stream to its end. */
  static RepeatableInput copyOf(InputStream in, Path temporary) throws IOException {
    byte[] start = in.readNBytes(MEMORY_MAX + 1);
    if (start.length <= MEMORY_MAX) {
      return new InMemory(start);
    }
    FileChannel copy = createIn(temporary);
    try {
      OutputStream out = Channels.newOutputStream(copy);
      out.write(start);
      in.transferTo(out);
      return new OnDisk(copy);
    } catch (IOException e) {
      copy.close();
      throw e;
    }
  }

  private static FileChannel createIn(Path folder) throws IOException {
    try {
      return FileChannel.open(
          Files.createTempFile(folder, "starling", ".yaml"),
          StandardOpenOption.READ,
          StandardOpenOption.WRITE,
          StandardOpenOption.DELETE_ON_CLOSE);
    } catch (IOException e) {
      throw new IOException(
          "a stream of more than "
              + (MEMORY_MAX >> 20)
              + " MiB needs a temporary file in "
              + folder
              + " ("
              + FileTrouble.reason(e)
              + "); pass a regular file",
          e);
    }
  }

  /** A short stream. */
  final class InMemory implements RepeatableInput {
    private final byte[] bytes;

    private InMemory(byte[] bytes) {
      this.bytes = bytes;
    }

    @Override
    public InputStream fromStart() {
      return new ByteArrayInputStream(bytes);
    }

    @Override
    public void close() {}
  }

  /** A regular file, or the copy of a long stream. */
  record OnDisk(FileChannel file) implements RepeatableInput {
    @Override
    public InputStream fromStart() throws IOException {
      return Channels.newInputStream(file.position(0));
    }

    @Override
    public void close() throws IOException {
      file.close();
    }
  }
}
