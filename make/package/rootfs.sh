#!/bin/sh
# Finishes the image's files, in place of the packages' own scripts, which never run: rootfs.sh FOLDER
set -eu
cd "$1"

mkdir -p var/lib/dpkg/status.d
for package in var/cache/apt/archives/*.deb; do
    name=$(dpkg-deb --field "$package" Package)
    case $name in
        # Scanners look here for the packages of an image that has no dpkg.
        base-files | libc6 | libgcc-s1 | ca-certificates | tzdata) dpkg-deb --field "$package" >"var/lib/dpkg/status.d/$name" ;;
        # The others, such as OpenSSL, came along only for those scripts.
        *) dpkg-deb --fsys-tarfile "$package" | tar --list | grep -v '/$' | grep -v '^./usr/share/doc/gcc' | xargs --delimiter '\n' rm -f ;;
    esac
done

cat usr/share/ca-certificates/mozilla/*.crt >etc/ssl/certs/ca-certificates.crt
echo 'quorum:x:65532:65532::/nonexistent:/usr/sbin/nologin' >etc/passwd
echo 'quorum:x:65532:' >etc/group
# A new Docker volume takes its owner and its mode from this folder.
install -d -m 700 -o 65532 -g 65532 var/backups/quorum
# The first two are copies from the machine that builds.
rm -rf etc/hostname etc/resolv.conf root
