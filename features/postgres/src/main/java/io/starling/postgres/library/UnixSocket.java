package io.starling.postgres.library;

import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;

/**
 * A connected Unix socket, with those methods of a TCP socket that the driver uses.
 *
 * <p>Threads: confined to one thread.
 */
final class UnixSocket extends Socket {

  private static final int CHUNK = 64 << 10;

  private final SocketChannel channel;
  private final Selector selector;
  private int timeoutMillis;

  UnixSocket(Path file) throws IOException {
    channel = SocketChannel.open(UnixDomainSocketAddress.of(file));
    try {
      channel.configureBlocking(false); // A blocking channel has no timeout.
      selector = Selector.open();
    } catch (IOException e) {
      channel.close();
      throw e;
    }
  }

  @Override
  public InputStream getInputStream() {
    return new InputStream() {
      @Override
      public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
      }

      @Override
      public int read(byte[] bytes, int offset, int length) throws IOException {
        ByteBuffer target = ByteBuffer.wrap(bytes, offset, Math.min(length, CHUNK));
        int count;
        while ((count = channel.read(target)) == 0 && length > 0) {
          await(SelectionKey.OP_READ);
        }
        return count;
      }
    };
  }

  @Override
  public OutputStream getOutputStream() {
    return new OutputStream() {
      @Override
      public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
      }

      @Override
      public void write(byte[] bytes, int offset, int length) throws IOException {
        ByteBuffer source = ByteBuffer.wrap(bytes, offset, length);
        while (source.hasRemaining()) {
          if (channel.write(source) == 0) {
            await(SelectionKey.OP_WRITE);
          }
        }
      }
    };
  }

  private void await(int operation) throws IOException {
    channel.register(selector, operation);
    if (selector.select(_ -> {}, timeoutMillis) == 0) {
      throw Thread.currentThread().isInterrupted()
          ? new InterruptedIOException()
          : new SocketTimeoutException("the server does not answer");
    }
  }

  @Override
  public boolean isConnected() {
    return true;
  }

  @Override
  public void setSoTimeout(int millis) {
    timeoutMillis = millis;
  }

  @Override
  public int getSoTimeout() {
    return timeoutMillis;
  }

  @Override
  public int getSendBufferSize() {
    return CHUNK;
  }

  @Override
  public void setTcpNoDelay(boolean isOn) {}

  @Override
  public void setKeepAlive(boolean isOn) {}

  @Override
  public void close() throws IOException {
    try (selector;
        channel) {
      super.close();
    }
  }
}
