# The functions that .ci/run and .ci/programs share. Both change to the repository's root first.

apt_get() {
  local command=(env DEBIAN_FRONTEND=noninteractive apt-get -qq "$@")
  if [ "$(id -u)" = 0 ]; then "${command[@]}"; else sudo -n "${command[@]}"; fi >/dev/null
}

install_debian_packages() {
  [ $# -gt 0 ] || return 0
  # One unreachable source fails the update, although the install may still work.
  apt_get update || true
  apt_get install -y --no-install-recommends "$@"
}

# Installs conda-forge's packages into a folder, whose `bin` then has their programs.
install_conda_packages() {
  local folder=$1
  shift

  if ! command -v micromamba >/dev/null; then
    echo "Install micromamba, which is needed to get these from conda-forge: $*" >&2
    return 1
  fi
  micromamba create -q -y -p "$folder" -c conda-forge "$@"
}
