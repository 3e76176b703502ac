import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.client.SubscribeRequest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.URL;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The baseline of {@code webhooks.py}. It takes a node's URL, the receiver's URL and the key. */
final class WebhookProgram {

  private static final String TOPIC = "durable.plain";

  public static void main(String[] arguments) throws Exception {
    Commands.exitOnFailure();
    URL receiver = URI.create(arguments[1]).toURL();
    Mac mac = Mac.getInstance("HmacSHA256");
    mac.init(new SecretKeySpec(Base64.getDecoder().decode(arguments[2]), mac.getAlgorithm()));
    new JsonRelay(arguments[0])
        .subscribe(
            SubscribeRequest.to(TOPIC).withAfter("now"),
            (json, publication) -> send(receiver, mac, "msg_" + publication, json));
    Commands.serve(Map.of());
  }

  private static void send(URL receiver, Mac mac, String id, byte[] json) throws IOException {
    Instant now = Instant.now();
    String start = "{\"type\":\"" + TOPIC + "\",\"timestamp\":\"" + now + "\",\"data\":{\"args\":[";
    ByteArrayOutputStream written = new ByteArrayOutputStream(json.length + 200);
    written.writeBytes(start.getBytes(UTF_8));
    written.writeBytes(json);
    written.writeBytes("],\"kwargs\":{}}}".getBytes(UTF_8));
    byte[] body = written.toByteArray();
    mac.update((id + "." + now.getEpochSecond() + ".").getBytes(UTF_8));
    String signature = "v1," + Base64.getEncoder().encodeToString(mac.doFinal(body));

    var request = (HttpURLConnection) receiver.openConnection(); // Reuses the last socket.
    request.setDoOutput(true);
    request.setRequestProperty("content-type", "application/json");
    request.setRequestProperty("webhook-id", id);
    request.setRequestProperty("webhook-timestamp", Long.toString(now.getEpochSecond()));
    request.setRequestProperty("webhook-signature", signature);
    request.getOutputStream().write(body);
    request.getInputStream().close(); // Throws for an error status.
  }
}
