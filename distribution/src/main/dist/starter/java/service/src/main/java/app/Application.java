package app;

import io.starling.client.ClientConfig;
import io.starling.client.ConnectionState;
import io.starling.client.WampClient;
import io.starling.client.auth.Authentication;
import java.util.List;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.context.annotation.Bean;

/** Connects the service to Starling. With several URLs, it moves on when its node fails. */
@SpringBootApplication
public class Application {
  public static void main(String[] args) {
    WampClient client = SpringApplication.run(Application.class, args).getBean(WampClient.class);
    client.closed().join(); // Keeps the service running, even without a web server.
    if (client.state().status() == ConnectionState.Status.FAILED) {
      System.exit(1); // The client has given up, for example because its login was refused.
    }
  }

  @Bean
  WampClient client(
      @Value("${app.url}") List<String> urls,
      @Value("${app.password}") String secret,
      Liveness liveness) {
    ClientConfig config =
        ClientConfig.recommended(urls, "app")
            .authentication(Authentication.password("service", secret))
            .retryFirstConnection()
            .listener(liveness)
            .build();
    return WampClient.connect(config).join();
  }

  @Bean
  HealthIndicator starlingHealthIndicator(WampClient client) {
    return () -> (client.state().isConnected() ? Health.up() : Health.down()).build();
  }
}
