INSERT INTO users VALUES ('ada', 'acme'), ('bob', 'acme'), ('eve', 'globex');
INSERT INTO rooms VALUES ('acme', 'launch'), ('acme', 'support'), ('globex', 'launch');
INSERT INTO members SELECT tenant, room, username FROM rooms JOIN users USING (tenant);

INSERT INTO cards (tenant, room, title, stage) VALUES
  ('acme', 'launch', 'Write the announcement', 'planned'),
  ('acme', 'launch', 'Record a demo', 'planned'),
  ('acme', 'launch', 'Test the checkout', 'started'),
  ('acme', 'launch', 'Choose a name', 'done'),
  ('acme', 'support', 'Answer the refund request', 'planned'),
  ('globex', 'launch', 'Book the venue', 'started');

INSERT INTO messages (tenant, room, author, text)
SELECT 'acme', 'launch', (ARRAY['ada', 'bob'])[days % 2 + 1], days || ' days until the launch.'
FROM generate_series(30, 2, -1) AS days;
