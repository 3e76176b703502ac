package io.starling.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.starling.documents.json.Json;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class ConsumerCommandTest extends NodeCommands {

  private Map<?, ?> billing() {
    return (Map<?, ?>) Json.read(done("consumer", "get", "realm1", "billing", "--json").strip());
  }

  @Test
  void repeatingCreateWithOneOptionChangesOnlyThatSetting() {
    done("history", "set", "realm1", "com.shop.", "--match", "prefix", "--durable");
    done(
        "consumer",
        "create",
        "realm1",
        "billing",
        "com.shop.sold",
        "com.billing.on_sold",
        "--dead-letter",
        "com.shop.failed",
        "--attempts",
        "3");

    done("consumer", "create", "realm1", "billing", "--timeout", "5m");

    assertThat(billing().get("timeout")).isEqualTo("5m");
    assertThat(billing().get("dead_letter")).isEqualTo("com.shop.failed");
    assertThat(billing().get("attempts")).isEqualTo(3L);

    done("consumer", "create", "realm1", "billing", "--dead-letter", "", "--take-over");

    assertThat(billing().get("dead_letter")).isNull();
  }
}
