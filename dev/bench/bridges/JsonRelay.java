import io.starling.client.ClientConfig;
import io.starling.client.PublishRequest;
import io.starling.client.SubscribeRequest;
import io.starling.client.WampClient;
import io.starling.wamp.message.EncodedPayload;
import io.starling.wamp.message.SerializerFormat;
import io.starling.wamp.serializer.ValueCodec;
import java.util.concurrent.CompletableFuture;

/**
 * The WAMP session of a baseline. It uses the client in the cheapest way: an event's only argument
 * stays JSON, and is validated but never decoded.
 */
final class JsonRelay {

  interface Handler {
    void handle(byte[] json, long publication) throws Exception;
  }

  private final ValueCodec codec = new ValueCodec(SerializerFormat.JSON);
  private final WampClient client;

  JsonRelay(String url) {
    var config = ClientConfig.builder(url, "shop").serializers(SerializerFormat.JSON).build();
    client = WampClient.relay(config, Integer.MAX_VALUE).join();
  }

  /** Publishes with an acknowledgement. Only one thread may call this method. */
  CompletableFuture<?> publish(PublishRequest request, byte[] json) {
    return client.publishInline(request.withArgs(codec.argument(json)));
  }

  void subscribe(SubscribeRequest request, Handler handler) {
    client
        .subscribe(
            request,
            event -> {
              var payload = (EncodedPayload) event.value();
              byte[] json = new byte[payload.argsLength() - 2]; // without the list's brackets
              payload.buffer().getBytes(payload.argsIndex() + 1, json);
              handler.handle(json, event.publication());
            })
        .join();
  }
}
