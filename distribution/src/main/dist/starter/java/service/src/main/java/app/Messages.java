package app;

import static io.starling.wamp.message.InvocationPolicy.ROUNDROBIN;

import io.starling.client.WampClient;
import io.starling.client.typed.TypedProcedure.Call;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.stereotype.Service;

/** The procedures. They are registered once all beans have started, and they can block. */
@Service
class Messages implements ApplicationRunner {
  private static final Logger LOG = LoggerFactory.getLogger(Messages.class);

  private final WampClient client;
  private final RateLimit limit;

  Messages(WampClient client, RateLimit limit) {
    this.client = client;
    this.limit = limit;
  }

  @Override
  public void run(ApplicationArguments arguments) {
    Api.post()
        .register(client, this::post, it -> it.withInvoke(ROUNDROBIN).withDiscloseCaller())
        .join();
    LOG.info("The service is ready.");
  }

  private Api.Message post(Api.PostArguments post, Call<Object> call) {
    // The node names the caller, so users cannot post in each other's names.
    String author = call.invocation().details().caller().authid();
    limit.count(author);
    Api.Message message = Api.Message.builder().author(author).text(post.text()).build();
    // With an id, a repeated call stores only one message.
    Map<String, Object> id = Map.of("x_id", post.id() + " " + author);
    Api.messages().publish(client, message, it -> it.withAttributes(id)).join();
    return message;
  }
}
