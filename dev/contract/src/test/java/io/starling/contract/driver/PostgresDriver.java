package io.starling.contract.driver;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.starling.contract.node.Tenant;
import io.starling.contract.wire.Partner;
import io.starling.contract.wire.Wire;
import io.starling.documents.json.Json;
import io.starling.postgres.testing.PostgresServer;
import io.starling.wamp.message.SerializerFormat;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/** Sends through an outbox table in a real PostgreSQL. Its receivers are WAMP subscribers. */
final class PostgresDriver extends WampDriver {

  private final PostgresServer database = new PostgresServer();
  private final Partner echo = new Partner(PostgresDriver::quotePassword);

  PostgresDriver() {
    super(SerializerFormat.MSGPACK);
  }

  @Override
  public String name() {
    return "postgres";
  }

  @Override
  public String feature() {
    return "postgres";
  }

  @Override
  public String configuration() {
    return """
    postgres:
      connections:
        default: {url: "%s"}
        echo: {url: "postgresql://echo@%s/echo", password: {file: secret}}
    """
        .formatted(database.url("admin"), echo.address());
  }

  @Override
  public boolean canSend() {
    return PostgresServer.isInstalled();
  }

  @Override
  public Sender sender(Tenant tenant) {
    database.createOutbox("starling_outbox");
    tenant.call("postgres.load", "{name: source, realm: shop}");
    return value -> {
      database.run(
          "INSERT INTO starling_outbox (topic, args) VALUES (?, ?::json)",
          Tenant.TOPIC,
          Json.write(Arrays.asList(value)));
      tenant
          .await()
          .until(
              () -> database.run("SELECT id FROM starling_outbox WHERE error IS NULL").isEmpty());
      return database.run("DELETE FROM starling_outbox RETURNING error").isEmpty();
    };
  }

  @Override
  public List<Object> leakSecrets(Tenant tenant) {
    Job job =
        new Job(tenant, "postgres", "echo", _ -> "{name: echo, realm: shop, connection: echo}");
    tenant.await().until(() -> job.status().toString().contains("wrong login"));
    return List.of(Tenant.outcome(tenant.administrator().call("starling.postgres.failed", "echo")));
  }

  /** Reads the startup message, asks for the password in clear text, and refuses it. */
  private static void quotePassword(Wire wire) throws IOException {
    wire.read(wire.in().readInt() - 4);
    wire.write(new byte[] {'R', 0, 0, 0, 8, 0, 0, 0, 3});
    wire.read(1);
    String password = new String(wire.read(wire.in().readInt() - 4), UTF_8).replace("\0", "");
    byte[] error =
        ("SFATAL\0C28P01\0M" + Echo.quote("wrong login " + password) + "\0\0").getBytes(UTF_8);
    wire.write(ByteBuffer.allocate(5).put((byte) 'E').putInt(error.length + 4).array(), error);
  }

  @Override
  public void close() {
    echo.close();
    database.close();
  }
}
