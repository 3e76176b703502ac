-- Each start, save and deployment runs this file, so every statement must be safe to repeat.
CREATE TABLE IF NOT EXISTS messages (
  id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  request text, -- A repeated call has the same value, and stores no second message.
  author text NOT NULL, -- @NO_ACCOUNTS@
  author text NOT NULL REFERENCES "user" (id) ON DELETE CASCADE, -- The account server creates that table. -- @ACCOUNTS@
  text text NOT NULL,
  mailed boolean NOT NULL DEFAULT false,
  mail_key uuid NOT NULL DEFAULT gen_random_uuid(), -- Starling keeps one task for each key.
  UNIQUE (author, request)
);
-- Add later columns here, with ALTER TABLE messages ADD COLUMN IF NOT EXISTS.

-- A revision keeps an older version of a row from replacing a newer one in the live list.
CREATE SEQUENCE IF NOT EXISTS revisions;

-- A row's key in the live list. To give each team its own list, put the team before the id.
CREATE OR REPLACE FUNCTION topic_of(message messages) RETURNS text LANGUAGE sql AS $$
  SELECT 'app.messages.' || message.id
$$;

-- Starling sees the outbox's rows only if the transaction commits.
CREATE OR REPLACE FUNCTION publish_message() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  IF TG_OP = 'DELETE' OR (TG_OP = 'UPDATE' AND topic_of(OLD) <> topic_of(NEW)) THEN
    INSERT INTO starling_outbox (action, topic, revision)
    VALUES ('remove', topic_of(OLD), nextval('revisions'));
  END IF;
  IF TG_OP <> 'DELETE' THEN
    INSERT INTO starling_outbox (action, topic, revision, args)
    VALUES ('set', topic_of(NEW), nextval('revisions'), json_build_array(
      json_build_object('id', NEW.id, 'author', NEW.author, 'text', NEW.text, 'mailed', NEW.mailed))); -- @NO_ACCOUNTS@
      json_build_object('id', NEW.id, 'text', NEW.text, 'mailed', NEW.mailed, -- @ACCOUNTS@
        -- Two customers can have the same name, so base no permission on it. -- @ACCOUNTS@
        'author', (SELECT name FROM "user" WHERE id = NEW.author)))); -- @ACCOUNTS@
  END IF;
  IF TG_OP = 'INSERT' THEN
    INSERT INTO starling_outbox (action, topic, key, kwargs)
    VALUES ('task', 'app.send_mail', NEW.mail_key, json_build_object('id', NEW.id));
  END IF;
  RETURN NULL;
END $$;

CREATE OR REPLACE TRIGGER publish AFTER INSERT OR UPDATE OR DELETE ON messages
FOR EACH ROW EXECUTE FUNCTION publish_message();

-- TRUNCATE fires no row trigger, so it would leave the rows in the live list.
CREATE OR REPLACE FUNCTION remove_messages() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  INSERT INTO starling_outbox (action, topic, revision)
  SELECT 'remove', topic_of(messages), nextval('revisions') FROM messages;
  RETURN NULL;
END $$;

CREATE OR REPLACE TRIGGER remove BEFORE TRUNCATE ON messages EXECUTE FUNCTION remove_messages();

-- Publishes every row again. This replaces the unpublished values, such as those that the contract refused.
CREATE OR REPLACE PROCEDURE refresh_list() LANGUAGE sql AS $$
  DELETE FROM starling_outbox WHERE id IN (
    SELECT id FROM starling_outbox WHERE action = 'set' AND topic LIKE 'app.messages.%' FOR UPDATE SKIP LOCKED);
  UPDATE messages SET text = text;
$$;

-- Refills the live list and starts the missing mail tasks. After you restore Starling or this database,
-- first empty the list: starling retained delete app app.messages. --match prefix --reset-revisions
CREATE OR REPLACE PROCEDURE republish() LANGUAGE sql AS $$
  CALL refresh_list();
  INSERT INTO starling_outbox (action, topic, key, kwargs)
  SELECT 'task', 'app.send_mail', mail_key, json_build_object('id', id) FROM messages WHERE NOT mailed;
$$;

-- Hosted services, such as Supabase, open everything new to their web clients. List here what you add above.
DO $$ DECLARE wide name; BEGIN
  FOR wide IN SELECT 'public' UNION
    SELECT rolname FROM pg_roles WHERE rolname IN ('anon', 'anonymous', 'authenticated', 'web_anon')
  LOOP
    EXECUTE format('REVOKE ALL ON messages, messages_id_seq, revisions FROM %I CASCADE', wide);
    EXECUTE format('REVOKE ALL ON ROUTINE topic_of(messages), publish_message, remove_messages,
      refresh_list, republish FROM %I CASCADE', wide);
  END LOOP;
END $$;

-- Gives the listed rows their current fields. Writers wait for it, so once the table is large, remove this
-- line, and make the call yourself after you change the fields.
CALL refresh_list();
