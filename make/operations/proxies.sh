# Each proxy's file before the real server. Only the certificate differs from what is shipped: the ports are free in this network.
source "$(dirname "$0")/lib.sh"
host=quorum.example.org

diagnose() { tail -n 10 "$here/proxy.log" "$here/quorum.log"; }
# The name leads to 127.0.0.1, here and in client.mjs.
through_proxy() { curl --cacert "$here/fullchain.pem" --resolve "$host:443:127.0.0.1" "$@"; }
client() { node make/operations/client.mjs "$host" "$here/fullchain.pem" "$@"; }
with_certificate() { sed "s|/etc/letsencrypt/live/$host|$here|" "$1"; }

run_nginx() {
    with_certificate deploy/nginx.conf >"$here/quorum.conf"
    {
        echo "daemon off; pid $here/nginx.pid; events {} http { include $here/quorum.conf;"
        for kind in client_body proxy fastcgi uwsgi scgi; do echo "${kind}_temp_path $here/$kind;"; done
        echo 'access_log off; }'
    } >"$here/nginx.conf"
    exec nginx -e stderr -c "$here/nginx.conf"
}
run_caddy() {
    sed "/reverse_proxy/i tls $here/fullchain.pem $here/privkey.pem" deploy/Caddyfile >"$here/Caddyfile"
    exec caddy run --config "$here/Caddyfile"
}
run_traefik() {
    with_certificate deploy/traefik.yaml >"$here/routes.yaml"
    exec traefik --entryPoints.websecure.address=:443 --providers.file.filename="$here/routes.yaml" --global.checkNewVersion=false
}

openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -noenc -subj "/CN=$host" -addext "subjectAltName=DNS:$host" \
    -keyout "$here/privkey.pem" -out "$here/fullchain.pem" 2>/dev/null
start_database
{
    "$quorum" account create --email ada@example.org --name Ada --password-file - <<<'four unrelated words here'
    "$quorum" team create --slug payments --name Payments --admin ada@example.org
} >"$here/output" 2>&1 || fail "$(cat "$here/output")"
token=$("$quorum" token create --log error --account ada@example.org --team payments --scope write)
"$quorum" serve --public-url "https://$host" --trusted-proxies 127.0.0.1/32 >>"$here/quorum.log" 2>&1 &
eventually curl --fail http://127.0.0.1:3000/readyz

serves() {
    eventually through_proxy --fail "https://$host/readyz"
    serves_page "https://$host" /sign-in 'name="password"' through_proxy
}

# The server logs the address of a refused sign-in. It must be the client's own: neither the forged one nor the proxy's.
sees_address() {
    : >"$here/quorum.log"
    through_proxy --interface "$1" --header 'X-Forwarded-For: 127.0.0.66' --header "Origin: https://$host" --silent --show-error \
        --data 'email=ada@example.org&password=wrong' "https://$host/rpc/accounts/sign_in"
    eventually grep sign_in_refused "$here/quorum.log"
    prints "address=\"?$1" grep sign_in_refused "$here/quorum.log"
}

number=10
for proxy in nginx caddy traefik; do
    "run_$proxy" >"$here/proxy.log" 2>&1 &
    job=$!
    check "$proxy passes a page" serves
    check "$proxy passes a websocket" client socket "$token"
    check "$proxy passes a picture of 5 MB" client picture "$token"
    check "$proxy passes the largest import" client import "$token"
    check "$proxy replaces a forged X-Forwarded-For" sees_address "127.0.0.$((++number))"
    kill $job 2>/dev/null || true
    wait $job || true
done
