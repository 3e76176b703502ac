# Publishes the rows of the table starling_outbox, with the permissions of a user in realm.yaml.
name: app
realm: app
run_as: database
