package io.starling.contract.partner;

import io.starling.contract.Member;
import io.starling.postgres.testing.PostgresServer;
import java.io.IOException;
import java.net.Socket;
import java.util.List;

/** An outbox in a real PostgreSQL, with a role and a table of its own. */
final class PostgresJob implements PartnerJob {

  private final Cell cell;
  private final PostgresServer database;
  private final Route route;

  PostgresJob(Cell cell, PostgresServer database) throws IOException {
    this.cell = cell;
    this.database = database;
    this.route = new Route(cell, database.port(), PostgresJob::acceptSslRequest);
    run("CREATE ROLE @");
    repair();
  }

  private static void acceptSslRequest(Socket client) throws IOException {
    client.getInputStream().skipNBytes(8);
    client.getOutputStream().write('S');
  }

  private List<String> run(String sql) {
    return database.run(sql.replace("@", cell.name()));
  }

  @Override
  public List<String> settings() {
    String key = "postgres.connections." + cell.name();
    String url = key + ".url=postgresql://" + cell.name() + "@" + route.address() + "/postgres";
    String poll = key + ".poll-interval=1s";
    return cell.usesTls()
        ? List.of(url, poll, key + ".tls.ca=" + cell.certificates().authority())
        : List.of(url, poll);
  }

  @Override
  public void load(Member node) {
    String outbox = "{name: @, realm: shop, connection: @, table: @}".replace("@", cell.name());
    node.call("postgres.load", outbox).orFail();
  }

  @Override
  public boolean hasWorked() {
    return run("SELECT id FROM @").isEmpty();
  }

  @Override
  public void set(Failure failure) throws IOException {
    switch (failure) {
      case LOGIN_REFUSED, LOGIN_REVOKED -> run("ALTER ROLE @ NOLOGIN");
      case PERMISSION_REFUSED -> run("REVOKE ALL ON @ FROM @");
      case TARGET_MISSING -> run("DROP TABLE @");
      case NONE -> repair();
      case UNREACHABLE, SILENT, CERTIFICATE_NOT_TRUSTED -> {}
    }
    route.set(failure);
  }

  private void repair() {
    database.createOutbox(cell.name());
    run("ALTER ROLE @ LOGIN; GRANT ALL ON @, @_owner TO @; INSERT INTO @ (topic) VALUES ('com.@')");
  }

  @Override
  public String refusal(Failure failure) {
    return switch (failure) {
      case TARGET_MISSING -> "does not exist";
      case PERMISSION_REFUSED -> "permission denied";
      default -> "not permitted to log in";
    };
  }

  @Override
  public void close() throws IOException {
    route.close();
  }
}
