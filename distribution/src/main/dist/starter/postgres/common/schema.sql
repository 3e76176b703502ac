-- Each start and each deployment runs this file, so every statement must be safe to repeat.
CREATE TABLE IF NOT EXISTS messages (
  id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  request text, -- A repeated call has the same value, and stores no second message.
  author text NOT NULL,
  text text NOT NULL,
  mailed boolean NOT NULL DEFAULT false,
  UNIQUE (author, request)
);

-- A revision keeps an older version of a row from replacing a newer one in the live list.
CREATE SEQUENCE IF NOT EXISTS revisions;

-- Starling sees the outbox's rows only if the transaction commits.
CREATE OR REPLACE FUNCTION publish_message() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  IF TG_OP = 'DELETE' THEN
    INSERT INTO starling_outbox (action, topic, revision)
    VALUES ('remove', 'app.messages.' || OLD.id, nextval('revisions'));
  ELSE
    INSERT INTO starling_outbox (action, topic, revision, args)
    VALUES ('set', 'app.messages.' || NEW.id, nextval('revisions'), json_build_array(
      json_build_object('id', NEW.id, 'author', NEW.author, 'text', NEW.text, 'mailed', NEW.mailed)));
  END IF;
  IF TG_OP = 'INSERT' THEN
    INSERT INTO starling_outbox (action, topic, kwargs)
    VALUES ('task', 'app.send_mail', json_build_object('id', NEW.id));
  END IF;
  RETURN NULL;
END $$;

CREATE OR REPLACE TRIGGER publish AFTER INSERT OR UPDATE OR DELETE ON messages
FOR EACH ROW EXECUTE FUNCTION publish_message();

-- Refills the live list and restarts the unsent mails, after Starling's data was deleted or restored.
CREATE OR REPLACE PROCEDURE republish() LANGUAGE sql AS $$
  UPDATE messages SET text = text;
  INSERT INTO starling_outbox (action, topic, kwargs)
  SELECT 'task', 'app.send_mail', json_build_object('id', id) FROM messages WHERE NOT mailed;
$$;
