import io.starling.client.ClientConfig;
import io.starling.client.ClientLoops;
import io.starling.client.ReconnectPolicy;
import io.starling.client.SessionInfo;
import io.starling.client.SessionListener;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Many sessions of the product's client, which reconnect: {@code Crowd URL REALM USER PASSWORD
 * COUNT}.
 *
 * <p>Prints how many are joined for each line of the standard input, and ends with it.
 */
final class Crowd implements SessionListener {

  private static final AtomicInteger JOINED = new AtomicInteger();

  private boolean isJoined;

  @Override
  public void joined(SessionInfo session) {
    isJoined = true;
    JOINED.incrementAndGet();
  }

  @Override
  public void lost(RuntimeException cause, Duration delay) {
    closed(cause);
  }

  @Override
  public void closed(RuntimeException cause) {
    if (isJoined) {
      isJoined = false;
      JOINED.decrementAndGet();
    }
  }

  public static void main(String[] arguments) throws IOException {
    ClientLoops loops = ClientLoops.create(1);
    for (int each = Integer.parseInt(arguments[4]); each > 0; each--) {
      WampClient.connect(
          ClientConfig.builder(arguments[0], arguments[1])
              .authentication(Authentication.ticket(arguments[2], arguments[3]))
              .connectTimeout(Duration.ofMinutes(1)) // so many at once take their time
              .reconnect(ReconnectPolicy.forever())
              .loops(loops)
              .listener(new Crowd())
              .build());
    }
    BufferedReader lines =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    while (lines.readLine() != null) {
      System.out.println(JOINED);
    }
    System.exit(0);
  }
}
