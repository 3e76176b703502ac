import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** JSON messages on a raw socket. Unlike a client library, it reads only when it is told to. */
record RawSession(Socket socket) {
  /** Selects JSON, with messages of up to 16 MiB. */
  static final byte[] HANDSHAKE = {0x7F, (byte) 0xF1, 0, 0};

  /** Sends HELLO with these details. The caller reads the answer. */
  static RawSession hello(Socket socket, String realm, String details) throws IOException {
    socket.getOutputStream().write(HANDSHAKE);
    socket.getInputStream().skipNBytes(HANDSHAKE.length);
    RawSession session = new RawSession(socket);
    session.send("[1,\"" + realm + "\"," + details + "]");
    return session;
  }

  static RawSession anonymous(Socket socket, String realm) throws IOException {
    RawSession session =
        hello(socket, realm, "{\"roles\":{\"caller\":{},\"callee\":{},\"subscriber\":{}}}");
    session.expect("[2,");
    return session;
  }

  void send(String message) throws IOException {
    byte[] json = message.getBytes(StandardCharsets.UTF_8);
    ByteBuffer frame = ByteBuffer.allocate(4 + json.length).putInt(json.length).put(json);
    socket.getOutputStream().write(frame.array());
  }

  String receive() throws IOException {
    DataInputStream in = new DataInputStream(socket.getInputStream());
    return new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8);
  }

  void expect(String prefix) throws IOException {
    String message = receive();
    if (!message.startsWith(prefix)) {
      throw new IOException(message);
    }
  }
}
