#!/bin/sh
# Deploys or updates the project on this machine. The first run needs the domain: sh deploy/up.sh example.com
# To accept a breaking change of the contract, run: sh deploy/up.sh --breaking
# To discard data that realm.yaml drops, such as a history with events, run: sh deploy/up.sh --force
set -eu
cd "$(dirname "$0")"
unset STARLING_AUTHID STARLING_SECRET_FILE # Compose would prefer the shell's login to the one in .env.
starling() { docker compose exec -T node1 starling "$@" --timeout=2m; }
random() { head -c 32 /dev/urandom | base64; }
sql() { psql -qX -v ON_ERROR_STOP=1 "$@" "$PRODUCTION_DATABASE_URL"; } # @POSTGRES@

breaking=
force=
for argument; do
  case $argument in
    --breaking) breaking=yes ;;
    --force) force=yes ;;
    -*) echo 'Usage: sh deploy/up.sh [--breaking] [--force] [DOMAIN]' >&2 && exit 2 ;;
    *) site=$argument ;;
  esac
done

if [ ! -f .env ]; then
  case ${SMTP_URL:-}${MAIL_FROM:-} in # @ACCOUNTS@
    *\'*) echo "SMTP_URL and MAIL_FROM cannot contain '. Write %27 in the URL, and a typographic apostrophe in a name." >&2 && exit 2 ;; # @ACCOUNTS@
  esac # @ACCOUNTS@
  # Unlike a password, this secret still works after a stranger's wrong guesses.
  secret=$(docker run --rm "${STARLING_IMAGE:-starling}" user secret)
  second_secret=$(docker run --rm "${STARLING_IMAGE:-starling}" user secret) # @ACCOUNTS@
  settings="DOMAIN=${site:?name the domain, as in: sh deploy/up.sh example.com}
COMPOSE_PROJECT_NAME=$(echo "$site" | tr '.[:upper:]' '_[:lower:]')
PRODUCTION_DATABASE_URL='${PRODUCTION_DATABASE_URL:?set it to the URL of an empty database}' # @POSTGRES@
CLUSTER_SECRET=$(random)
STORE_KEYS=$(random)
SERVICE_PASSWORD=$secret
ACCOUNTS_SECRET=$second_secret # @ACCOUNTS@
BETTER_AUTH_SECRET=$(random) # @ACCOUNTS@
SMTP_URL='${SMTP_URL:?set it to your mail server, as in smtps://USER:PASSWORD@smtp.example.com}' # @ACCOUNTS@
MAIL_FROM='${MAIL_FROM:?set it to the sender of password reset mails, as in shop@example.com}' # @ACCOUNTS@
TRUSTED_PROXIES='${TRUSTED_PROXIES:-}' # @ACCOUNTS@
ADMIN_PASSWORD=$(random)
NODE_CHECKSUM="
  (umask 077 && echo "$settings" >.env)
  echo 'Save deploy/.env in your secret manager. Without it, the data and the backups cannot be read.'
fi
# Compose restarts the nodes when the checksum changes.
sed -i.old "s/^NODE_CHECKSUM=.*/NODE_CHECKSUM='$(cksum <node.yaml)'/" .env && rm .env.old
# shellcheck source=/dev/null
. ./.env
# The folder keeps this machine's other users out. The nodes' user must be able to read the file.
mkdir -p secrets && chmod 700 secrets
echo "$ADMIN_PASSWORD" >secrets/admin && chmod 644 secrets/admin
# shellcheck source=/dev/null # @POSTGRES@
. ./database-url.sh # @POSTGRES@
docker compose build

if ! grep -q '^STARLING_AUTHID=' .env; then
  docker compose up --wait node1 node2 node3
  echo '{uri: app, groups: [{name: services}], users: [{username: service, groups: [services]}]}' | starling apply -
  echo "$SERVICE_PASSWORD" | starling user password app service --password-file /dev/stdin
  echo '{uri: app, users: [{username: accounts}]}' | starling apply - # @ACCOUNTS@
  echo "$ACCOUNTS_SECRET" | starling user password app accounts --password-file /dev/stdin # @ACCOUNTS@
  starling user add starling.master admin --group administrators --password-file /run/secrets/admin
  # From now on, commands log in as admin.
  printf '%s\n' STARLING_AUTHID=admin STARLING_SECRET_FILE=/run/secrets/admin >>.env
fi

# Start any stopped nodes together. Then update one at a time, while the other two serve the clients.
docker compose up --wait --no-recreate node1 node2 node3
for node in node1 node2 node3; do docker compose up --wait "$node"; done

# Find mistakes before the application changes.
docker compose exec -T node1 starling realm check /dev/stdin <../realm.yaml
docker compose exec -T node1 starling postgres schema | sql -1 -f - # @POSTGRES@
docker compose run --rm -T accounts --migrate-only # schema.sql needs its tables. # @ACCOUNTS@
sql -c BEGIN -f ../schema.sql -c ROLLBACK # @POSTGRES@

# dev/backend.ts runs the same steps in development.
starling contract load app /dev/stdin ${breaking:+--force} <../contract.yaml || {
  [ "$breaking" ] || echo 'If you intend a breaking change, run: sh deploy/up.sh --breaking' >&2
  exit 1
}
starling apply - --prune --keep-users --keep-groups team- ${force:+--force} <../realm.yaml # @NO_ACCOUNTS@
sed 's|//127.0.0.1:5373/|//accounts:3000/|' ../realm.yaml | starling apply - --prune --keep-users --keep-groups team- ${force:+--force} # @ACCOUNTS@
sql -1 -f ../schema.sql # @POSTGRES@
starling postgres load /dev/stdin <../outbox.yaml # @POSTGRES@
docker compose up --wait
starling alarm list
echo "The application is at https://$DOMAIN/."
