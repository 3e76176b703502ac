package io.starling.connectors.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.starling.client.CallRequest;
import io.starling.client.WampClient;
import io.starling.client.WampException;
import io.starling.client.auth.Authentication;
import io.starling.node.testing.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A node with the open realm {@code shop}, a client in it, and a service for its connectors. */
final class ConnectorSite implements AutoCloseable {

  /** The value of the named secret {@code key}. Each encoding changes some of its characters. */
  static final String KEY = "sk/Live+7\"q&<Z?>x~~9";

  /** The token in the path of the named secret {@code url}. */
  static final String URL_TOKEN = "T0B1xq7Zr2Kd9w";

  final RecordingService service = new RecordingService();
  final TestNode node;
  final WampClient admin;
  final WampClient client;

  ConnectorSite(Path directory) throws IOException {
    this(directory, "");
  }

  ConnectorSite(Path directory, String anotherSecret) throws IOException {
    node =
        TestNode.start(
            directory,
            """
            realms: [{uri: shop, security_enabled: false}]
            outbound: {allow: [127.0.0.1/32], allow-hosts: [localhost]}
            limits: {values-per-request: 8MiB}
            secrets:
              key: {file: "%s", realms: [shop]}
              url: {file: "%s", realms: [shop]}
              %s
            """
                .formatted(
                    Files.writeString(directory.resolve("key"), KEY),
                    Files.writeString(
                        directory.resolve("url"), service.url() + "/private/" + URL_TOKEN),
                    anotherSecret));
    admin = node.administrator();
    client = node.join("shop", Authentication.anonymous());
  }

  /** Loads a connector with the procedure {@code com.NAME}, whose requests go to {@code /NAME}. */
  void load(String name, String ofService, String ofProcedure) {
    load(name, service.url() + "/" + name, ofService, ofProcedure);
  }

  void load(String name, String url, String ofService, String ofProcedure) {
    administer(
        "connector.load",
        "shop",
        "name: %s\nbase_url: %s\n%s\nprocedures: [{uri: com.%1$s, %s}]"
            .formatted(name, url, ofService, ofProcedure));
  }

  Object administer(String procedure, Object... args) {
    return admin.call("starling." + procedure, args).join().value();
  }

  Object call(String name, Map<String, ?> kwargs) {
    return client.call(CallRequest.to("com." + name).withKwargs(kwargs)).join().value();
  }

  WampException error(String name, Map<String, ?> kwargs) {
    Throwable thrown = catchThrowable(() -> call(name, kwargs));
    assertThat(thrown).as("the error of com.%s", name).isNotNull();
    return (WampException) thrown.getCause();
  }

  /** Returns the latest request that a connector has sent. */
  RecordingService.Request sent(String name) {
    return service.requests(name).getLast();
  }

  String status(String name) {
    return ((List<?>) administer("connector.status", "shop"))
        .stream()
            .map(String::valueOf)
            .filter(row -> row.contains("name=" + name + ","))
            .findAny()
            .orElseThrow();
  }

  @Override
  public void close() {
    node.close();
    service.close();
  }
}
