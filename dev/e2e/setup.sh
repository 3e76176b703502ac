#!/usr/bin/env bash
# Installs what the linters and the end-to-end suites need: Debian packages (as root, where apt is), tools from conda-forge, and the npm packages of js/, the site, the console and the TypeScript client.
# `setup.sh full` installs only what the full tier needs.
# `setup.sh programs` does that too, and omits what a build that runs at the same time would also download: Maven libraries, and the npm packages of the console and the client.
# `setup.sh release` adds what `dev/run release` needs.
# `setup.sh long` adds what `dev/run long` and `dev/run release-check` need, which includes `release` and `engines`. Outside a container, Debian starts nginx, NATS, Redis and a registry as services, which no test uses.
# `setup.sh engines` brings Docker and Kubernetes, too. Safe to run again. What cannot be installed is said here, and the suites that need it say so again when they run.
set -euo pipefail
cd "$(dirname "$0")"

debian_packages=(
  chromium
  chromium-headless-shell
  curl
  e2fsprogs
  iproute2
  iptables
  jq
  kcat
  mosquitto
  mosquitto-clients
  openssl
  pgbouncer
  postgresql
  python3
  python3-argon2
  python3-autobahn
  python3-cbor2
  python3-msgpack
  python3-nacl
  python3-paho-mqtt
  python3-passlib
  python3-pika
  python3-pyflakes
  python3-pytest
  python3-requests-oauthlib
  python3-twisted
  python3-yaml
  shellcheck
  unzip
)

case ${1:-} in
  full | programs) for_all_suites=false ;;
  *) for_all_suites=true ;;
esac
! $for_all_suites || debian_packages+=(aardvark-dns binutils buildah gcc libc6-dev lintian netavark podman prometheus runc)
[[ ${1:-} != release ]] || debian_packages+=(docker-registry pydoctor)
[[ ${1:-} != long ]] || debian_packages+=(busybox debootstrap docker-registry exfat-fuse exfatprogs libfaketime nats-server nginx pydoctor python3-cryptography redis-server wrk)

missing_packages() {
  local package
  for package in "${debian_packages[@]}"; do
    dpkg-query --show --showformat='${db:Status-Status}\n' "$package" 2>/dev/null | grep -qx installed || echo "$package"
  done
}

if command -v dpkg-query >/dev/null; then
  mapfile -t missing < <(missing_packages)
  if ((${#missing[@]})); then
    if [[ $(id -u) == 0 ]]; then
      DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends "${missing[@]}"
    else
      echo "not root, so not installed: ${missing[*]}" >&2
    fi
  fi
else
  echo "no dpkg here; needed by other means: ${debian_packages[*]}" >&2
fi

# from_conda_forge FOLDER WHY PACKAGE...: for what no package of Debian 12 has
from_conda_forge() {
  local folder=target/$1 why=$2
  shift 2
  [[ -d $folder/bin ]] && return
  if ! command -v micromamba >/dev/null; then
    echo "neither $* nor micromamba: $why" >&2
    return
  fi
  # micromamba sometimes fails to unpack a package. A partial folder must not look installed.
  for _ in 1 2 3; do
    micromamba create --yes --quiet --prefix "$PWD/$folder" --channel conda-forge "$@" >/dev/null && return
    rm -rf "$folder"
  done
  return 1
}
command -v helm >/dev/null || from_conda_forge helm "the chart cannot be tested" kubernetes-helm
# Some trials of the long tier use this folder, whatever the system's version is.
if [[ ${1:-} == long ]] || ! node -e 'process.exit(parseInt(process.versions.node) < 24 ? 1 : 0)' 2>/dev/null; then
  from_conda_forge node24 "the programs of the manual and what agents are served cannot be tried" nodejs=24
fi
from_conda_forge rabbitmq "the RabbitMQ bridge cannot be tested" rabbitmq-server=4.2
from_conda_forge linters "dev/scripts/lint and lint-packaged skip these linters" ruff=0.16 mypy=2.3 vale=3.13 python=3.11
from_conda_forge actionlint "dev/scripts/lint skips the workflows" actionlint
from_conda_forge python-client "the Python client and the client scenarios cannot be tested" python=3.11 pip flit-core=4 websockets=16 \
  autobahn=25.12 cbor2 cryptography fastapi httpx msgpack-python opentelemetry-sdk pydantic=2 pytest=9 pytest-asyncio=1 pytest-timeout pyyaml types-pyyaml uvloop
! $for_all_suites || from_conda_forge python-frameworks "the Python client is not tried in frameworks" python=3.11 pip websockets=16 \
  celery=5.6 django=5.2 eventlet fastapi gevent gunicorn=25.3 tornado uvicorn=0.48 uvloop
! $for_all_suites || from_conda_forge python-starter "the starter projects cannot be tested" python=3.11 pip websockets=16 asyncpg
! $for_all_suites || from_conda_forge caddy "the starter's accounts are not tried behind their proxy" caddy=2
! $for_all_suites || from_conda_forge docker-compose "no Compose file is tried" docker-compose
! $for_all_suites || from_conda_forge java21 "the Java starter project cannot be tested" openjdk=21 maven=3
# Like Debian's JDKs, this one must trust the system's certificate authorities.
[[ ! -d target/java21 || ! -f /etc/ssl/certs/java/cacerts ]] || ln -sf /etc/ssl/certs/java/cacerts target/java21/lib/jvm/lib/security/

if [[ ${1:-} == engines || ${1:-} == long ]]; then
  from_conda_forge kubernetes "the chart is not installed" coredns etcd kubernetes-{client,node,server}=1.34
  # Only unpacked: installed, Docker would start and change the firewall.
  if command -v apt-get >/dev/null && [[ ! -e target/docker/usr/lib/cni ]]; then
    packages=$(mktemp -d)
    (cd "$packages" && apt-get -qq -o APT::Sandbox::User=root download containerd containernetworking-plugins docker.io)
    for package in "$packages"/*.deb; do
      dpkg-deb --extract "$package" target/docker
    done
    rm -r "$packages"
  fi
fi

npm_packages() { # FOLDER
  if ! command -v npm >/dev/null; then
    echo "no npm: the packages of $1 are not installed" >&2
  elif [[ ! $1/node_modules/.package-lock.json -nt $1/package-lock.json ]]; then # npm leaves a copy of the lock file
    (cd "$1" && npm ci --no-audit --no-fund)
  fi
}
npm_packages js
npm_packages ../site
[[ ${1:-} != programs ]] || exit 0
npm_packages ../../features/console
npm_packages ../../clients/typescript

# The examples get the packed client, as their users do.
../../clients/typescript/pack target/client
for example in ../../examples/{delivery,devices,workspace}; do
  npm_packages "$example"
  if client=$(compgen -G "$PWD/target/client/*.tgz"); then
    (cd "$example" && npm install --no-save --prefer-offline --no-audit --no-fund "$client")
  fi
done

# The official SDK for agents in Java, HiveMQ's MQTT client, and Testcontainers.
projects=(java-agent mqtt)
! $for_all_suites || projects+=(testcontainers)
for project in "${projects[@]}"; do
  if [[ ! $project/pom.xml -ot target/$project ]]; then
    ../../mvnw -B -q -ntp -f "$project/pom.xml" dependency:copy-dependencies </dev/null && touch "target/$project"
  fi
done
