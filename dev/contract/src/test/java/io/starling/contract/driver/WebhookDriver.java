package io.starling.contract.driver;

import io.starling.contract.node.Tenant;
import io.starling.contract.node.Testbed;
import io.starling.contract.wire.HttpMessage;
import java.util.List;
import java.util.Map;

/** Outgoing webhooks, made of a connector and a consumer as {@code starling webhook add} does. */
final class WebhookDriver implements Driver {

  private static final String CONNECTOR =
      """
      name: %1$s
      base_url: %2$s
      timeout: 5m
      retries: 0
      procedures: [{uri: webhook.%1$s, webhook: {keys: [{generated: %1$s}]}}]
      """;

  @Override
  public String name() {
    return "webhooks";
  }

  @Override
  public String feature() {
    return "connectors";
  }

  @Override
  public String valueFormat() {
    return "plain JSON";
  }

  @Override
  public String subscriber(Inbox inbox) {
    return inbox.name();
  }

  @Override
  public Receiver add(Tenant tenant, Inbox inbox) {
    String name = inbox.name();
    String url = HttpService.start(tenant, inbox, WebhookDriver::argument);
    load(tenant, inbox, url);
    return new Receiver() {
      @Override
      public void disconnect() {
        tenant.call("consumer.pause", Tenant.REALM, name);
      }

      @Override
      public void reconnect() {
        tenant.call("consumer.resume", Tenant.REALM, name);
      }

      @Override
      public long waiting() {
        return tenant.sum("pending", "consumer.get", Tenant.REALM, name);
      }

      @Override
      public void edit() {
        tenant.call("connector.load", Tenant.REALM, CONNECTOR.formatted(name, url + "/edited"));
      }

      @Override
      public void delete() {
        tenant.force("consumer.delete", Tenant.REALM, name);
        tenant.force("connector.delete", Tenant.REALM, name);
      }
    };
  }

  private static Object argument(HttpMessage request) {
    Map<?, ?> body = (Map<?, ?>) request.json();
    return ((List<?>) ((Map<?, ?>) body.get("data")).get("args")).getFirst();
  }

  private static void load(Tenant tenant, Inbox inbox, String url) {
    tenant.keepHistory();
    // A connector signs only for the consumer of an administrator.
    tenant.call("grant.create", Tenant.REALM, Tenant.grant(inbox.user(), "starling.", "call"));
    tenant.call("connector.load", Tenant.REALM, CONNECTOR.formatted(inbox.name(), url));
    Map<String, Object> consumer =
        ConsumerDriver.consumer(inbox, 0, inbox.name(), "webhook." + inbox.name());
    consumer.put("details_arg", "x_webhook_event");
    tenant.call("consumer.load", Tenant.REALM, consumer);
  }

  @Override
  public List<Object> leakSecrets(Tenant tenant) {
    try (Echo echo = new Echo()) {
      String url = "%s/hooks/%2$s?token=%2$s".formatted(echo.url(), Testbed.SECRET_CORE);
      load(tenant, new Inbox("echo", Tenant.READER, 1).rejecting(), url);
      tenant.publish(1);
      echo.awaitSecret(tenant);
      tenant.await().until(() -> tenant.sum("dead_letters", "consumer.list", Tenant.REALM) == 1);
      return List.of(tenant.call("history.read", Tenant.REALM, Tenant.DEAD_LETTERS));
    }
  }
}
