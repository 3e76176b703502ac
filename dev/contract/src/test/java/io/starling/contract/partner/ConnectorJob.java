package io.starling.contract.partner;

import io.starling.client.WampClient;
import io.starling.contract.Member;
import java.io.IOException;

/** A connector with one procedure. */
final class ConnectorJob extends HttpJob {

  ConnectorJob(Cell cell) throws IOException {
    super(cell);
  }

  @Override
  public void load(Member node) {
    String connector =
        "{name: %s, base_url: '%s', procedures: [{uri: %s, method: POST}]}"
            .formatted(cell.name(), route.url("http"), cell.topic());
    node.call("connector.load", Cell.REALM, connector).orFail();
  }

  @Override
  public void send(Member node, WampClient client) {
    client.call(cell.topic()).exceptionally(_ -> null).join();
  }
}
