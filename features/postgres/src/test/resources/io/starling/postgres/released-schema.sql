CREATE TABLE IF NOT EXISTS "public"."outbox" (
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
CREATE INDEX IF NOT EXISTS outbox_pending ON "public"."outbox" (id) WHERE error IS NULL;
CREATE INDEX IF NOT EXISTS outbox_failed ON "public"."outbox" (id) WHERE error IS NOT NULL;
-- Starling records the first realm that reads the outbox, and refuses all others.
CREATE TABLE IF NOT EXISTS "public"."outbox_owner" (
  realm    text NOT NULL,
  only_row boolean PRIMARY KEY DEFAULT true CHECK (only_row)
);
