-- The database holds the truth. Its triggers publish each change, in the transaction that makes it.

-- A name becomes one component of a topic, so it cannot contain a dot.
CREATE DOMAIN slug AS text CHECK (VALUE ~ '^[a-z0-9_]+$');
CREATE DOMAIN short_text AS text CHECK (length(VALUE) BETWEEN 1 AND 500);
CREATE TABLE users (username slug PRIMARY KEY, tenant slug NOT NULL, UNIQUE (tenant, username));
CREATE TABLE rooms (tenant slug, room slug, PRIMARY KEY (tenant, room));

CREATE TABLE members (
  tenant slug NOT NULL, room slug, username slug, PRIMARY KEY (username, room),
  FOREIGN KEY (tenant, room) REFERENCES rooms,
  FOREIGN KEY (tenant, username) REFERENCES users (tenant, username)
);

CREATE TABLE cards (
  tenant slug, room slug, id uuid DEFAULT gen_random_uuid(), title short_text NOT NULL,
  stage text NOT NULL DEFAULT 'planned' CHECK (stage IN ('planned', 'started', 'done')),
  PRIMARY KEY (tenant, room, id), FOREIGN KEY (tenant, room) REFERENCES rooms
);

CREATE TABLE messages (
  tenant slug, room slug, id uuid DEFAULT gen_random_uuid(), author slug NOT NULL, text short_text NOT NULL,
  PRIMARY KEY (tenant, room, id), FOREIGN KEY (tenant, room) REFERENCES rooms
);

-- A room's events are never addressed to its former members, even if their subscriptions are still open.
-- The lock makes a removal wait for the transactions that have already addressed an event.
CREATE TABLE ex_members (tenant slug, room slug, username slug, PRIMARY KEY (tenant, room, username));
CREATE FUNCTION audience(slug, slug) RETURNS json LANGUAGE sql AS $$
  SELECT FROM rooms WHERE (tenant, room) = ($1, $2) FOR SHARE;
  SELECT json_build_object('exclude_authid', ARRAY(SELECT username FROM ex_members WHERE (tenant, room) = ($1, $2)));
$$;

CREATE FUNCTION publish_message() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  INSERT INTO starling_outbox (topic, args, receivers)
  VALUES (format('rooms.%s.%s.chat', NEW.tenant, NEW.room), json_build_array(NEW), audience(NEW.tenant, NEW.room));
  RETURN NULL;
END $$;
CREATE TRIGGER publish AFTER INSERT ON messages FOR EACH ROW EXECUTE FUNCTION publish_message();

-- Keeps a row as its topic's retained value. An inserted row has no old topic, and a deleted row no new one.
CREATE SEQUENCE revisions;
CREATE PROCEDURE mirror(old_topic text, new_topic text, value json, receivers json = NULL) LANGUAGE sql AS $$
  INSERT INTO starling_outbox (action, topic, revision)
  SELECT 'remove', old_topic, nextval('revisions') WHERE old_topic <> coalesce(new_topic, '');
  INSERT INTO starling_outbox (action, topic, args, receivers, revision)
  SELECT 'set', new_topic, json_build_array(value), receivers, nextval('revisions') WHERE new_topic IS NOT NULL;
$$;

CREATE FUNCTION publish_card() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  CALL mirror('rooms.' || OLD.tenant || '.' || OLD.room || '.cards.' || OLD.id,
              'rooms.' || NEW.tenant || '.' || NEW.room || '.cards.' || NEW.id, to_json(NEW),
              audience(NEW.tenant, NEW.room));
  RETURN NULL;
END $$;
CREATE TRIGGER publish AFTER INSERT OR UPDATE OR DELETE ON cards FOR EACH ROW EXECUTE FUNCTION publish_card();

CREATE FUNCTION publish_member() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN
  -- Lock the cards before the room, as their writers do. Then publish them again, for the new audience.
  PERFORM FROM cards WHERE (tenant, room) IN ((OLD.tenant, OLD.room), (NEW.tenant, NEW.room)) FOR UPDATE;
  UPDATE rooms SET room = room WHERE (tenant, room) IN ((OLD.tenant, OLD.room), (NEW.tenant, NEW.room));
  INSERT INTO ex_members SELECT OLD.tenant, OLD.room, OLD.username WHERE TG_OP <> 'INSERT';
  DELETE FROM ex_members WHERE (tenant, room, username) = (NEW.tenant, NEW.room, NEW.username);
  UPDATE cards SET id = id WHERE (tenant, room) IN ((OLD.tenant, OLD.room), (NEW.tenant, NEW.room));
  CALL mirror('users.' || OLD.username || '.rooms.' || OLD.room,
              'users.' || NEW.username || '.rooms.' || NEW.room, to_json(NEW));
  INSERT INTO starling_outbox (action, topic, args)
  SELECT 'task', 'access.review', json_build_array(OLD.username) WHERE TG_OP <> 'INSERT';
  RETURN NULL;
END $$;
CREATE TRIGGER publish AFTER INSERT OR UPDATE OR DELETE ON members FOR EACH ROW EXECUTE FUNCTION publish_member();

-- Hosted services, such as Supabase, open everything new to their web clients. List here what you add above.
DO $$ DECLARE wide name; BEGIN
  FOR wide IN SELECT 'public' UNION
    SELECT rolname FROM pg_roles WHERE rolname IN ('anon', 'anonymous', 'authenticated', 'web_anon')
  LOOP
    EXECUTE format('REVOKE ALL ON users, rooms, members, cards, messages, ex_members, revisions
      FROM %I CASCADE', wide);
    EXECUTE format('REVOKE ALL ON ROUTINE audience, publish_message, mirror, publish_card, publish_member
      FROM %I CASCADE', wide);
  END LOOP;
END $$;
