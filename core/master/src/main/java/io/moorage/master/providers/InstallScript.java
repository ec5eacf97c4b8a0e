package io.moorage.master.providers;

import io.moorage.api.machine.StartupScript;
import io.moorage.protocol.api.SetupApi;
import io.moorage.trust.Certificates;
import io.moorage.trust.JoinToken;
import java.security.cert.X509Certificate;
import java.util.stream.Collectors;

/** The commands with which a stock Debian or Ubuntu machine installs Moorage from the masters. */
final class InstallScript {
    private static final String PACKAGES = "curl nftables docker.io apparmor";
    private static final String MESH_PACKAGES = " wireguard-tools iproute2";

    /**
     * At a first boot, the system's own updates often hold apt's locks. A machine without a package mirror still starts its agent,
     * which reports what it lacks. Docker assumes an MTU of 1500, and Google's is 1460. A route lookup sends no packet.
     * EC2 limits the size, so the script has no comments.
     */
    private static final String TEXT = """
            umask 022
            export DEBIAN_FRONTEND=noninteractive
            packages='@PACKAGES@'
            if command -v dockerd >/dev/null; then
              packages=$(echo "$packages" | sed 's/ docker.io//')
            elif [ ! -e /etc/docker/daemon.json ]; then
              device=$(ip -4 route get 192.0.2.1 | sed -n 's/.* dev \\([^ ]*\\).*/\\1/p')
              mtu=$(ip -o link show dev "$device" | sed -n 's/.* mtu \\([0-9]*\\).*/\\1/p')
              if [ "${mtu:-1500}" -lt 1500 ]; then
                mkdir -p /etc/docker
                echo "{\\"mtu\\": $mtu}" >/etc/docker/daemon.json
              fi
            fi
            packages_until=$(($(date +%s) + 240))
            while :; do
              apt-get -qq update || true
              apt-get -qq -y -o DPkg::Lock::Timeout=120 --no-install-recommends install $packages && break
              echo "Cannot install the packages $packages." >&2
              [ "$(date +%s)" -lt $packages_until ] || break
              sleep 5
            done
            home=/usr/local/lib/moorage/from-masters
            work=$(mktemp -d -p /var/tmp)
            trap 'rm -rf "$work"' EXIT
            echo '@AUTHORITY@' >"$work/ca.pem"
            echo @TOKEN@ >"$work/header"
            download() {
              for master in @MASTERS@; do
                rm -f "$work/body"
                status=$(curl -sS --noproxy '*' --connect-timeout 10 -y 60 --cacert "$work/ca.pem" @OTHER_AUTHORITIES@-H "@$work/header" \\
                  -o "$work/body" -w '%{http_code}' "https://$master@PATH@?cpu=$(uname -m)") || continue
                [ "$status" != 200 ] || return 0
                cat "$work/body" >&2
                [ "$status" != 403 ] || exit 1
              done
              return 1
            }
            until download; do
              [ "$(date +%s)" -lt @EXPIRES@ ] || { echo "Cannot download Moorage from any master." >&2; exit 1; }
              sleep 5
            done
            mkdir -p "$home" /usr/local/bin /var/lib/moorage/agent
            tar -xf "$work/body" -C "$home"
            ln -sfn "$home/moor" /usr/local/bin/moor
            [ ! -f /etc/moor/after-install ] || PATH=$PATH:/usr/local/bin sh -e /etc/moor/after-install
            """;

    private InstallScript() {}

    /** @param ownCertificate whether the masters present the operator's certificate. Only then are the image's CAs trusted beside the cluster's. */
    static String of(String token, X509Certificate authority, boolean ownCertificate, boolean mesh) {
        var content = JoinToken.parse(token);
        return TEXT.replace("@PACKAGES@", PACKAGES + (mesh ? MESH_PACKAGES : ""))
                .replace("@AUTHORITY@", Certificates.pem(authority).strip())
                .replace("@TOKEN@", StartupScript.quote(SetupApi.JOIN_TOKEN_HEADER + ": " + token))
                .replace("@OTHER_AUTHORITIES@", ownCertificate ? "" : "--capath \"$work\" ")
                .replace("@PATH@", SetupApi.GET_PROGRAM.url())
                .replace("@EXPIRES@", Long.toString(content.expires().getEpochSecond()))
                .replace(
                        "@MASTERS@",
                        content.masters().stream().map(StartupScript::quote).collect(Collectors.joining(" ")));
    }
}
