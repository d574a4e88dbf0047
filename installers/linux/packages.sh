# shellcheck shell=sh
# Linux in installers/build. The packages are files and nothing else: no script runs when they come or go.

image=$images/stationmaster
app=$image/lib/app
runtime=$image/lib/runtime
kinds=tar
if command -v dpkg-deb >/dev/null; then kinds="$kinds deb"; else echo "Skipping the .deb package: dpkg-deb is not installed" >&2; fi
if command -v rpmbuild >/dev/null; then kinds="$kinds rpm"; else echo "Skipping the .rpm package: rpmbuild is not installed" >&2; fi

maintainer=${STATIONMASTER_MAINTAINER:-"The Stationmaster authors <nobody@example.org>"}
root=$work/root
# There Debian has icupkg.
PATH=$PATH:/usr/sbin

lay_out() {
  mkdir -p "$app"
  cp -R "$linked" "$runtime"
  install -D jpackage/stationmaster "$image/bin/stationmaster"
  if command -v icupkg >/dev/null && command -v ld >/dev/null; then
    thin_icu
  else
    echo "icupkg or ld is not installed; the package will be 26 MB larger" >&2
  fi
}

# PostgreSQL comes with 27 MB of ICU's tables for all languages. Our database has the locale C, and initdb opens only the
# root collation: the library, which is data and no code, is linked anew with that.
thin_icu() (
  library=$(readlink -f "$work/app/postgres-bin/lib/libicudata.so")
  release=${library##*.so.}
  name=icudt${release%%.*}
  fresh "$work/icu"
  cd "$work/icu" || exit
  objcopy -O binary --only-section .rodata "$library" "${name}l.dat"
  printf '%s\n' coll/root.res coll/ucadata.icu >kept.txt
  icupkg --ignore-deps --extract kept.txt "${name}l.dat"
  icupkg --add kept.txt new "${name}l.dat"
  printf '%s\n' '.section .rodata' '.balign 16' ".globl ${name}_dat" "${name}_dat: .incbin \"${name}l.dat\"" | as -o data.o
  ld -shared -s -z noexecstack -soname "libicudata.so.${release%%.*}" -o "$library" data.o
)

# Prints the file $1 of this folder with its @WORDS@ filled in.
fill() {
  sed -e "s/@VERSION@/$version/; s/@PROCESSOR@/$processor/; s/@DAY@/$(date -u +%F)/" "installers/linux/$1"
}

# Menu entry, icons, manual and completion, into the folder $1.
share() {
  id=dev.stationmaster.console
  install -Dm644 installers/linux/$id.desktop "$1/applications/$id.desktop"
  install -Dm644 jpackage/icon.svg "$1/icons/hicolor/scalable/apps/$id.svg"
  for size in 48 256; do
    install -Dm644 "app-desktop/console/src/main/resources/dev/stationmaster/desktop/boot/icon-$size.png" \
      "$1/icons/hicolor/${size}x$size/apps/$id.png"
  done
  mkdir -p "$1/metainfo" "$1/doc/stationmaster"
  fill $id.metainfo.xml >"$1/metainfo/$id.metainfo.xml"
  cp README.md NOTICE "$app/THIRD-PARTY.txt" "$1/doc/stationmaster"
  install -Dm644 -t "$1/doc/stationmaster/examples" installers/systemd/*.service
  gzip -9nc CHANGELOG.md >"$1/doc/stationmaster/NEWS.gz"
  "$runtime/bin/java" -XX:TieredStopAtLevel=1 -cp "$(class_path)" dev.stationmaster.desktop.cli.Manual "$1"
  gzip -9n "$1"/man/man1/*.1
}

# The files of .deb and .rpm, under `root`.
system_files() {
  fresh "$root"
  mkdir -p "$root/usr/bin" "$root/usr/lib"
  cp -a "$image" "$root/usr/lib"
  find "$root" -type f \( -name '*.so' -o -name '*.so.*' \) -exec chmod 644 {} +
  ln -s ../lib/stationmaster/bin/stationmaster "$root/usr/bin/stationmaster"
  share "$root/usr/share"
}

build_tar() {
  fresh "$root"
  cp -a "$image" "$root"
  share "$root/stationmaster/share"
  tar -I 'gzip -9' -cf "$1" --owner=0 --group=0 --sort=name -C "$root" stationmaster
}

build_deb() {
  system_files
  cp installers/linux/copyright "$root/usr/share/doc/stationmaster"
  printf 'stationmaster (%s) unstable; urgency=medium\n\n  * See NEWS.gz for the list of changes.\n\n -- %s  %s\n' \
    "$version" "$maintainer" "$(date -R)" | gzip -9n >"$root/usr/share/doc/stationmaster/changelog.gz"
  install -Dm644 installers/linux/lintian-overrides "$root/usr/share/lintian/overrides/stationmaster"
  mkdir "$root/DEBIAN"
  {
    fill control
    sed 's/^$/./; s/^/ /' installers/linux/description
    echo "Maintainer: $maintainer"
    echo "Installed-Size: $(du -sk --apparent-size "$root/usr" | cut -f1)"
  } >"$root/DEBIAN/control"
  (cd "$root" && find usr -type f -exec md5sum {} + >DEBIAN/md5sums)
  # zstd is much quicker, but to Debian's lintian such a package is malformed.
  if [ "$variant" = -next ]; then compression=zstd; else compression=xz; fi
  dpkg-deb --root-owner-group -Z$compression -z1 --build "$root" "$1" >/dev/null
}

build_rpm() {
  system_files
  fresh "$work/rpm"
  fill stationmaster.spec | sed '/^%description/r installers/linux/description' >"$work/rpm/stationmaster.spec"
  rpmbuild -bb --quiet --define "_topdir $work/rpm" --define "files_root $root" "$work/rpm/stationmaster.spec"
  mv "$work"/rpm/RPMS/*/*.rpm "$1"
}
