# The Debian package on a fresh Debian with systemd, from `apt install` to `apt purge`.
source "$(dirname "$0")/lib.sh"
settings=/etc/quorum/quorum.env key=/etc/quorum/secrets.key

inside() { podman exec --env DEBIAN_FRONTEND=noninteractive debian "$@"; }
as_quorum() { inside runuser -u quorum -- "$@"; }
apt_get() { inside apt-get --yes -o Dpkg::Use-Pty=0 "$@"; }
process() { inside systemctl show --value --property MainPID quorum; }
diagnose() { inside journalctl --no-pager --lines 20 --unit 'quorum*'; }

mkdir "$here/files"
build_deb "$quorum" "$architecture" "$version" "$here/files/first.deb" none
build_deb "$quorum" "$architecture" "$version+next" "$here/files/next.deb" none
mount_site
# systemd needs these capabilities to build the service's sandbox. The overlay leaves the cached Debian as it is.
run_container --detach --name debian --systemd always --network none --cap-add SYS_ADMIN,SYS_PTRACE --security-opt apparmor=unconfined \
    --volume "$here/files:/files:ro" "${site_mounts[@]}" --rootfs "$(realpath target/operations/debian):O" /sbin/init >/dev/null
eventually inside systemctl is-active multi-user.target
if [ -n "$site_paths" ]; then
    # The only change to the unit: a debug binary's site may be in a home folder.
    inside sh -c "mkdir /run/systemd/system/quorum.service.d
        printf '[Service]\nProtectHome=tmpfs\nBindReadOnlyPaths=$site_paths\n' >/run/systemd/system/quorum.service.d/site.conf"
fi

installs() {
    prints 'Quorum starts at http://127.0.0.1:3000' apt_get install /files/first.deb
    eventually inside curl --fail http://127.0.0.1:3000/readyz
    serves_page http://127.0.0.1:3000 /set-up 'name="code"' inside curl
    eventually prints 'one-time code' inside journalctl --unit quorum
}
check "apt install alone ends at the first page" installs
# Nothing below means anything without it.
inside systemctl --quiet is-active quorum || exit 0

is_confined() {
    equal "$(inside stat --format %U "/proc/$(process)")" quorum
    prints 'CapEff:\s+0+$' inside cat "/proc/$(process)/status"
    prints 'Seccomp:\s+2' inside cat "/proc/$(process)/status"
    equal "$(inside stat --format '%U:%G %a' $settings $key /var/backups/quorum | xargs)" 'root:quorum 640 root:quorum 640 quorum:quorum 700'
    equal "$(inside systemd-analyze verify quorum.service quorum-backup.service quorum-backup.timer 2>&1)" ''
    # Exposure in tenths, of at most 10.
    for unit in quorum quorum-backup; do inside systemd-analyze security --offline=true --threshold=20 /usr/lib/systemd/system/$unit.service; done
}
check "the units verify, and the server runs confined as the user quorum" is_confined

start_reports_failure() {
    inside sh -c "cp $settings /tmp/settings && echo QUORUM_LISTEN=nowhere >>$settings"
    equal "$(inside systemctl restart quorum 2>/dev/null && echo started || echo failed)" failed
    inside sh -c "cat /tmp/settings >$settings"
    inside systemctl restart quorum
    inside curl --fail http://127.0.0.1:3000/readyz
}
check "systemctl fails when Quorum does, and otherwise returns when it serves" start_reports_failure

shell_has_settings() {
    as_quorum sh -c 'echo four unrelated words here | quorum account create --email ada@example.org --name Ada --password-file -'
    as_quorum quorum team create --slug payments --name Payments --admin ada@example.org
    as_quorum quorum ready
    # A slow disk makes another line wrong.
    prints 'ok +secrets +The key decrypts' as_quorum sh -c 'quorum check || true'
}
check "commands in a shell use the service's settings" shell_has_settings

backs_up() {
    inside systemctl is-active quorum-backup.timer
    inside systemctl start quorum-backup.service
    prints '[Cc]an be restored' as_quorum sh -c 'quorum restore --drill /var/backups/quorum/*'
}
check "the nightly backup can be restored" backs_up

kept() {
    inside sh -c "sha256sum $settings $key /var/backups/quorum/*"
    as_quorum psql --no-psqlrc --dbname quorum -Atc 'select slug from teams'
}
inside sh -c "echo QUORUM_LISTEN=127.0.0.1:3100 >>$settings"
before=$(kept 2>&1) || true

upgrades() {
    apt_get install /files/next.deb
    # Only a new process listens there.
    eventually inside curl --fail http://127.0.0.1:3100/readyz
    equal "$(kept)" "$before"
}
check "an upgrade restarts the server, and keeps data and edited settings" upgrades

purges() {
    apt_get purge quorum
    equal "$(process)" 0
    equal "$(inside find /etc/systemd /usr/bin -name 'quorum*')" ''
    equal "$(kept)" "$before"
}
check "a purge stops the server, and keeps data and edited settings" purges

leaves_database_alone() {
    prints 'not started, because a database named quorum exists' apt_get install /files/first.deb
    equal "$(process)" 0
    equal "$(kept)" "$before"
    inside systemctl enable --now quorum quorum-backup.timer
    eventually inside curl --fail http://127.0.0.1:3100/readyz
}
check "on a database that it did not just create, it starts only when told to" leaves_database_alone

needs_postgres() {
    apt_get purge quorum
    inside systemctl stop postgresql 'postgresql@*'
    prints 'not started, because no PostgreSQL' apt_get install /files/first.deb
    equal "$(process)" 0
}
check "without a PostgreSQL, it installs and says what to set" needs_postgres
