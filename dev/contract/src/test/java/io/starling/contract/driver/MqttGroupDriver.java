package io.starling.contract.driver;

import io.starling.contract.node.Tenant;

/** MQTT shared subscriptions. Each subscription is a group with one member. */
final class MqttGroupDriver extends MqttDriver {

  @Override
  public String name() {
    return "mqtt_groups";
  }

  @Override
  public int backlogsPerClient() {
    return Integer.MAX_VALUE;
  }

  @Override
  String filter(Inbox inbox, int subscription) {
    return "$share/"
        + inbox.name()
        + "_"
        + subscription
        + "/"
        + inbox.topic(subscription).replace('.', '/');
  }

  @Override
  long queued(Tenant tenant, Inbox inbox) {
    return tenant.sum("queued", "mqtt.group.list", Tenant.REALM);
  }
}
