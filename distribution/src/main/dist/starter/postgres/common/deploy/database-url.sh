# shellcheck shell=sh
# Part of up.sh. The containers cannot see the file that sslrootcert names, so they get a copy, and a URL that names it.
CONTAINER_DATABASE_URL=$PRODUCTION_DATABASE_URL
authority=$(printf '%s\n' "$PRODUCTION_DATABASE_URL" | sed -n 's/.*[?&]sslrootcert=\([^&]*\).*/\1/p' | sed 's|%2[Ff]|/|g; s|%20| |g')
if [ -f "$authority" ]; then
  # A running container sees only changes to the same file, and the nodes reload it.
  cmp -s "$authority" secrets/database-authority || cat "$authority" >secrets/database-authority
  CONTAINER_DATABASE_URL=$(printf '%s\n' "$PRODUCTION_DATABASE_URL" | sed 's|\([?&]sslrootcert=\)[^&]*|\1/run/secrets/database-authority|')
elif [ "${authority:-system}" != system ]; then
  echo "Warning: the sslrootcert of PRODUCTION_DATABASE_URL is not a file, as seen from $PWD: $authority" >&2
fi
touch secrets/database-authority && chmod 644 secrets/database-authority

# Compose restarts the other containers when the checksum changes.
AUTHORITY_CHECKSUM=$(cksum <secrets/database-authority)
sed -i.old '/^CONTAINER_DATABASE_URL=/d; /^AUTHORITY_CHECKSUM=/d' .env && rm .env.old
printf "%s='%s'\n" CONTAINER_DATABASE_URL "$CONTAINER_DATABASE_URL" AUTHORITY_CHECKSUM "$AUTHORITY_CHECKSUM" >>.env
