package io.starling.postgres;

import io.starling.kit.http.OutboundPolicy;
import java.io.IOException;

/** Opens database connections. Its implementation is loaded with the driver. */
public interface TableClient {

  /** Connects to a table on behalf of a realm. */
  Table open(DatabaseUrl url, TableName table, String realm, OutboundPolicy outbound)
      throws IOException;
}
