# shellcheck shell=bash
# Builds libraries from Debian's source packages. The script that sources it sets these two folders, defines build_NAME for each package,
# and opens descriptor 3 for warnings.
set -euo pipefail
: "${cache:?}" "${prefix:?}"
# Some sources name a CMake version that CMake 4 refuses.
export CMAKE_POLICY_VERSION_MINIMUM=3.5
apt_options=(-qq -o "Dir::Etc::SourceList=$cache/apt/sources.list" -o Dir::Etc::SourceParts=- -o "Dir::State::Lists=$cache/apt/lists"
  -o "Dir::Cache=$cache/apt" -o APT::Sandbox::User=root)

# The system's Debian archives as sources, without changing its configuration.
update_sources() {
  mkdir -p "$cache/apt/lists/partial"
  # shellcheck disable=SC2016 # apt's own variables
  apt-get indextargets --format 'deb-src $(REPO_URI) $(RELEASE) main' 'Identifier: Packages' 'Origin: Debian' | sort -u >"$cache/apt/system.list"
  sed -E 's/ [a-z]+((-[a-z]+)? main)$/ trixie\1/' "$cache/apt/system.list" >"$cache/apt/patched.list"
  sort -u "$cache"/apt/{system,patched}.list >"$cache/apt/sources.list"
  apt-get "${apt_options[@]}" update
}

# A mirror may list a security update without carrying its source.
download() {
  local list=$cache/apt/patched.list
  # Qt must match the system's moc and rcc; these others read no untrusted data.
  case $1 in qt6-*|fmtlib|qcustomplot|googletest) list=$cache/apt/system.list ;; esac
  apt-get "${apt_options[@]}" -o "Dir::Etc::SourceList=$list" source --download-only --only-source "$1" && return
  echo "package: warning: the source of $1 is missing; trying the version without Debian's security updates" >&3
  grep -v -e -security "$list" >"$cache/apt/main.list"
  apt-get "${apt_options[@]}" -o "Dir::Etc::SourceList=$cache/apt/main.list" source --download-only --only-source "$1"
}

build_package() {
  local package=$1 work=$cache/work-$1
  rm -rf "$work"
  mkdir -p "$work"
  cd "$work"
  download "$package"
  dpkg-source -x ./*.dsc source
  cd source
  "build_${package//-/_}"
  echo "$package $(dpkg-parsechangelog -S Version)" >"$prefix/$package.version"
  install -D -m 644 debian/copyright "$prefix/licenses/$package.txt"
  rm -rf "$work"
}

build_qcustomplot() { install -Dt "$prefix/src/qcustomplot" qcustomplot.{h,cpp}; }
