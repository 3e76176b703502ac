# shellcheck shell=bash
# The example's private PostgreSQL, for the scripts start and sql.

# Debian keeps the server's programs off the PATH.
for programs in /usr/lib/postgresql/*/bin; do
  [[ ! -x $programs/postgres ]] || PATH=$programs:$PATH
done
if ! hash initdb postgres psql 2>/dev/null; then
  echo 'This example needs PostgreSQL 13 or later. On Debian, run: sudo apt install postgresql' >&2
  exit 2
fi

mkdir -p data/logs
[[ -s data/password ]] || (umask 077 && od -An -N16 -tx1 /dev/urandom | tr -d ' ' >data/password)
PGPASSWORD=$(<data/password)
export PGHOST=127.0.0.1 PGPORT=15432 PGUSER=workspace PGDATABASE=postgres PGPASSWORD
export DATABASE_URL=postgresql://$PGUSER:$PGPASSWORD@$PGHOST:$PGPORT/$PGDATABASE

serve_database() {
  local as=()
  if ((EUID == 0)); then
    # PostgreSQL refuses to run as root, and another user may be unable to reach this folder.
    [[ -d data/postgres ]] || ln -sfn "$(mktemp -d /var/tmp/workspace.XXXXXX)" data/postgres
    as=(setpriv --reuid=nobody --regid="$(id -g nobody)" --clear-groups)
  fi
  mkdir -p data/postgres
  cp data/password data/postgres/
  cd -P data/postgres || exit
  ((EUID != 0)) || chown nobody . password
  [[ -d cluster ]] || "${as[@]}" initdb cluster -U "$PGUSER" -A scram-sha-256 --pwfile=password -E UTF8 --no-locale
  exec "${as[@]}" postgres -D cluster -h "$PGHOST" -k ''
}
