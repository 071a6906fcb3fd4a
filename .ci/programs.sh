# Finds or installs the programs that the parts of .ci/deep need. Source it after steps.sh.
# For each PROGRAM there is a function has_PROGRAM and a function install_PROGRAM.
# shellcheck shell=bash disable=SC2154

# need PROGRAM...: installs those that are missing. Notes and returns a failure if it cannot.
need() {
  local program
  for program in "$@"; do
    "has_$program" >/dev/null && continue
    printf '\n==> installing %s\n' "$program"
    if ! { "install_$program" && "has_$program"; } >"$scratch/install.log" 2>&1; then
      tail -5 "$scratch/install.log"
      failures+=("$program is missing and could not be installed; see docs/contribute/testing.md")
      return 1
    fi
  done
}

as_root() {
  if [[ $EUID -eq 0 ]]; then
    "$@"
  else
    sudo --non-interactive "$@"
  fi
}

apt_as_root() {
  as_root env DEBIAN_FRONTEND=noninteractive timeout 300 apt-get -qq "$@"
}

# from_conda_forge NAME PACKAGE...: installs into a directory that is removed at the end.
from_conda_forge() {
  timeout 600 micromamba create --yes --prefix "$scratch/$1" \
    --override-channels --channel conda-forge "${@:2}"
}

has_postgresql() {
  compgen -G '/usr/lib/postgresql/*/bin/initdb' || command -v initdb
}

# The tests start their own servers, so the package must not create a cluster, which it would start.
install_postgresql() {
  local status=0 setting=/etc/postgresql-common/createcluster.d/multipaxos-build.conf
  command -v apt-get || return
  apt_as_root update || true
  apt_as_root install --yes --no-install-recommends postgresql-common &&
    as_root mkdir -p "${setting%/*}" &&
    echo 'create_main_cluster = false' | as_root tee "$setting" || return
  apt_as_root install --yes --no-install-recommends postgresql || status=$?
  as_root rm "$setting"
  return "$status"
}

has_mariadb() {
  PATH=$PATH:/usr/sbin command -v mariadbd
}

# Only unpacks the package, because it conflicts with an installed MySQL, such as that of GitHub's
# runners. Of its dependencies, only the libraries are installed: mariadb-common would replace my.cnf.
install_mariadb() {
  local libraries directory=$scratch/mariadb
  command -v apt-get && mkdir -p "$directory" || return
  apt_as_root update || true
  (cd "$directory" && timeout 300 apt-get -qq download mariadb-server-core) &&
    dpkg-deb --extract "$directory"/*.deb "$directory" &&
    libraries=$(dpkg-deb --field "$directory"/*.deb Depends | tr , '\n' | grep -v mariadb | paste -sd, -) ||
    return
  "$directory/usr/sbin/mariadbd" --no-defaults --version ||
    apt_as_root satisfy --yes --no-install-recommends --no-remove "$libraries" || return
  PATH=$PATH:$directory/usr/sbin
}

has_chromium() {
  command -v chromium
}

install_chromium() {
  command -v apt-get && {
    apt_as_root update || true # the lists that are there may do
    apt_as_root install --yes --no-install-recommends chromium
  }
}

has_node() {
  command -v npm && node --version | grep -E '^v(2[6-9]|[3-9][0-9])\.'
}

install_node() {
  from_conda_forge node 'nodejs>=26' && PATH=$scratch/node/bin:$PATH
}

has_promtool() {
  command -v promtool
}

# Only unpacks the package, because installing it would start a Prometheus server. Since Debian 13,
# promtool has a package of its own.
install_promtool() {
  local package directory=$scratch/promtool
  command -v apt-get && mkdir "$directory" || return
  apt_as_root update || true
  for package in promtool prometheus; do
    if (cd "$directory" && timeout 300 apt-get -qq download "$package" &&
      dpkg-deb --extract "$package"_*.deb . && usr/bin/promtool --version); then
      PATH=$PATH:$directory/usr/bin
      return
    fi
  done
  return 1
}

# A Python with the validator and with what a generated client needs, and the jar of the generator.
has_openapi() {
  "${OPENAPI_PYTHON:-false}" -c 'import openapi_spec_validator, pydantic, urllib3, dateutil' &&
    ls "${OPENAPI_GENERATOR:-}"
}

install_openapi() {
  local version=7.25.0
  from_conda_forge openapi 'openapi-spec-validator>=0.7' 'pydantic>=2.11' 'urllib3>=2' python-dateutil &&
    timeout 600 mvn --batch-mode --non-recursive dependency:copy -DoutputDirectory="$scratch/openapi" \
      -Dartifact=org.openapitools:openapi-generator-cli:$version || return
  export OPENAPI_PYTHON=$scratch/openapi/bin/python
  export OPENAPI_GENERATOR=$scratch/openapi/openapi-generator-cli-$version.jar
}

has_go() {
  command -v go && go version | grep -E ' go1\.(2[3-9]|[3-9][0-9])'
}

install_go() {
  from_conda_forge go go-nocgo && PATH=$scratch/go/bin:$PATH
}

has_typescript() {
  command -v tsc && tsc --version | grep -E '^Version ([7-9]|[1-9][0-9])\.'
}

# This needs node. The directory has no other program, so it can come first in the PATH.
install_typescript() {
  timeout 300 npm install --prefix "$scratch/typescript" --ignore-scripts --no-audit --no-fund \
    typescript@7.1.2 && PATH=$scratch/typescript/node_modules/.bin:$PATH
}

has_nginx() {
  command -v nginx
}

# The package of Debian would start a server.
install_nginx() {
  from_conda_forge nginx nginx && PATH=$PATH:$scratch/nginx/sbin
}

has_etcd() {
  command -v etcd
}

install_etcd() {
  from_conda_forge etcd etcd && PATH=$PATH:$scratch/etcd/bin
}

# The Gradle of Debian is too old for the tutorial. Even --version writes into Gradle's home.
has_gradle() {
  command -v gradle &&
    GRADLE_USER_HOME=$scratch/gradle-home gradle --version | grep -E '^Gradle (9\.[1-9]|[1-9][0-9]\.)'
}

# The package would bring a JDK, which the tests do not use. Without it, the directory has no other
# program, so it can come first in the PATH.
install_gradle() {
  from_conda_forge gradle --no-deps 'gradle>=9.1' && PATH=$scratch/gradle/bin:$PATH
}

# These programs stay out of the PATH, so that the tests cannot take those of a real cluster.
kubernetes_bin=${KUBERNETES_BIN:-$scratch/kubernetes/bin}

has_kubernetes() {
  [[ $OSTYPE == linux* ]] && ls "$kubernetes_bin"/{kube-apiserver,kubectl,helm,etcd}
}

install_kubernetes() {
  from_conda_forge kubernetes kubernetes-server kubernetes-client 'kubernetes-helm>=4' etcd
}
