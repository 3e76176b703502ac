package io.starling.postgres;

import java.util.Locale;

/**
 * The name of an outbox table. It always has a schema, because pools can change the search path.
 */
public record TableName(String schema, String table) {

  static final String DEFAULT = "starling_outbox";

  /** PostgreSQL cuts names after 63 bytes, and the indexes' names are 8 longer than the table's. */
  static final String PATTERN = "([a-z_][a-z0-9_]{0,62}\\.)?[a-z_][a-z0-9_]{0,54}";

  static final String EXPECTED =
      "table or schema.table, in lower case; up to 55 characters for the table";

  /** Selects PUBLIC, and the roles that the HTTP APIs of hosted databases give to their clients. */
  public static final String WIDE_ROLES =
      "SELECT 'public' UNION SELECT rolname FROM pg_roles"
          + " WHERE rolname IN ('anon', 'anonymous', 'authenticated', 'web_anon')";

  /** Parses {@code table} or {@code schema.table}. */
  public static TableName of(String name) {
    if (!name.matches(PATTERN)) {
      throw new IllegalArgumentException("the table's name must be " + EXPECTED);
    }
    int dot = name.indexOf('.');
    return new TableName(dot < 0 ? "public" : name.substring(0, dot), name.substring(dot + 1));
  }

  /** Returns the name for use in SQL. */
  public String quoted() {
    return "\"" + schema + "\".\"" + table + "\"";
  }

  /** Returns the name of the table that records this table's realm and cluster. */
  public TableName owner() {
    return new TableName(schema, table + "_owner");
  }

  /** Returns the SQL that creates both tables. It locks the owner's table first. */
  public String definition() {
    return String.format(
        Locale.ROOT,
        """
        -- Starling records the first realm that reads the outbox, and refuses all others.
        CREATE TABLE IF NOT EXISTS %3$s (
          realm    text NOT NULL,
          only_row boolean PRIMARY KEY DEFAULT true CHECK (only_row)
        );
        -- It also records the cluster, so that a test or a restored copy takes no rows.
        ALTER TABLE %3$s
          ADD COLUMN IF NOT EXISTS cluster     text,
          ADD COLUMN IF NOT EXISTS lease_until timestamptz;
        CREATE TABLE IF NOT EXISTS %1$s (
          id          bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
          action      text NOT NULL DEFAULT 'publish' CHECK (action IN ('publish', 'set', 'remove', 'task')),
          topic       text NOT NULL,
          args        json CHECK (json_typeof(args) = 'array'),
          kwargs      json CHECK (json_typeof(kwargs) = 'object'),
          receivers   json CHECK (json_typeof(receivers) = 'object'),
          revision    bigint CHECK (revision BETWEEN 0 AND 9007199254740992),
          key         uuid NOT NULL DEFAULT gen_random_uuid(),
          traceparent varchar(255),
          created_at  timestamptz NOT NULL DEFAULT clock_timestamp(),
          -- Why Starling has set the row aside. NULL queues it again.
          error       text,
          -- Lets Starling limit a batch without reading its payloads.
          size        bigint GENERATED ALWAYS AS (
            octet_length(topic)::bigint + coalesce(octet_length(args::text), 0)
            + coalesce(octet_length(kwargs::text), 0) + coalesce(octet_length(receivers::text), 0)) STORED,
          CONSTRAINT revision_is_required_for_set_and_remove_only
            CHECK ((revision IS NOT NULL) = (action IN ('set', 'remove')))
        ) WITH (
          -- Every row is deleted soon, and each poll passes the dead rows until they are vacuumed.
          autovacuum_vacuum_scale_factor = 0, autovacuum_vacuum_threshold = 10000, vacuum_index_cleanup = on
        );
        CREATE INDEX IF NOT EXISTS %2$s_pending ON %1$s (id) WHERE error IS NULL;
        CREATE INDEX IF NOT EXISTS %2$s_failed ON %1$s (id) WHERE error IS NOT NULL;
        -- A role that can insert a row can publish. Hosted services open new tables to their web clients.
        DO $$
        DECLARE wide name;
        BEGIN
          FOR wide IN %4$s LOOP
            EXECUTE format('REVOKE ALL ON %3$s, %1$s FROM %%I CASCADE', wide);
            EXECUTE format('REVOKE ALL ON SEQUENCE %%s FROM %%I CASCADE', pg_get_serial_sequence('%1$s', 'id'), wide);
          END LOOP;
        END $$;
        """,
        quoted(),
        table,
        owner().quoted(),
        WIDE_ROLES);
  }
}
