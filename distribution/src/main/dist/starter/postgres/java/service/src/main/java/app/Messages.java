package app;

import static io.starling.wamp.message.InvocationPolicy.ROUNDROBIN;

import io.starling.client.WampClient;
import io.starling.client.typed.TypedProcedure.Call;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.ApplicationArguments;
import org.springframework.boot.ApplicationRunner;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.stereotype.Service;

/** The procedures. They are registered once all beans have started, and they can block. */
@Service
class Messages implements ApplicationRunner {
  private static final Logger LOG = LoggerFactory.getLogger(Messages.class);

  private final WampClient client;
  private final RateLimit limit;
  private final JdbcTemplate database;

  Messages(WampClient client, RateLimit limit, JdbcTemplate database) {
    this.client = client;
    this.limit = limit;
    this.database = database;
  }

  @Override
  public void run(ApplicationArguments arguments) {
    Api.post()
        .register(client, this::post, it -> it.withInvoke(ROUNDROBIN).withDiscloseCaller())
        .join();
    Api.sendMail().register(client, this::sendMail, it -> it.withInvoke(ROUNDROBIN)).join();
    LOG.info("The service is ready.");
  }

  /** The trigger in schema.sql updates the live list and starts the task. */
  private Void post(Api.PostArguments post, Call<Object> call) {
    // The node names the caller, so users cannot post in each other's names.
    String author = call.invocation().details().caller().authid();
    limit.count(author);
    String sql =
        "INSERT INTO messages (request, author, text) VALUES (?, ?, ?) ON CONFLICT DO NOTHING";
    database.update(sql, post.id(), author, post.text());
    return null;
  }

  /** If this task throws, the node retries it. */
  private Void sendMail(Api.SendMailArguments message, Call<Object> call) {
    String sql = "SELECT author FROM messages WHERE id = ? AND NOT mailed";
    List<String> authors = database.queryForList(sql, String.class, message.id());
    if (!authors.isEmpty()) {
      // Send your mail here. A task can run twice, so use mail_key as its idempotency key.
      LOG.info("Mail: {} has posted message {}.", authors.getFirst(), message.id());
      database.update("UPDATE messages SET mailed = true WHERE id = ?", message.id());
    }
    return null;
  }
}
