import io.starling.client.ClientConfig;
import io.starling.client.RegisterRequest;
import io.starling.client.WampClient;
import io.starling.wamp.message.InvocationPolicy;

/**
 * A worker with the Java client, which prints each event that it has done, and when: URL REALM
 * PROCEDURE.
 */
final class Worker {

  public static void main(String[] args) throws InterruptedException {
    WampClient client = WampClient.connect(ClientConfig.builder(args[0], args[1]).build()).join();
    client
        .register(
            RegisterRequest.of(args[2]).withInvoke(InvocationPolicy.ROUNDROBIN),
            invocation -> {
              System.out.println(invocation.args().getFirst() + " " + System.nanoTime());
              return null;
            })
        .join();
    Thread.currentThread().join();
  }
}
