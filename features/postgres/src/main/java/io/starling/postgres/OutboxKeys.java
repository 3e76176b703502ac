package io.starling.postgres;

import io.starling.settings.DocumentKeys;
import io.starling.settings.Key;
import org.jspecify.annotations.Nullable;

/** The document of an outbox. */
@DocumentKeys
record OutboxKeys(
    @Key(
            pattern = "[A-Za-z0-9][A-Za-z0-9_.-]{0,63}",
            expected = "up to 64 letters, digits, dots, dashes and underscores",
            doc = "Unique in the cluster.")
        String name,
    @Key(min = "1", doc = "The realm that gets the table's events.") String realm,
    @Key(fallback = "default", min = "1", doc = "An entry of `postgres.connections`.")
        String connection,
    @Key(
            fallback = TableName.DEFAULT,
            pattern = TableName.PATTERN,
            expected = TableName.EXPECTED,
            doc = "The default schema is `public`.")
        String table,
    @Key(
            unset = "none",
            min = "1",
            needsValue = true,
            doc = "The user whose [permissions](#permissions) the rows have.")
        @Nullable String runAs,
    @Key(fallback = "false", doc = "An export sets this if that user was deleted.")
        boolean runAsDeleted) {

  OutboxKeys withDeletedUser() {
    return new OutboxKeys(name, realm, connection, table, runAs, true);
  }
}
