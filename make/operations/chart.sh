# The packed chart against a real Kubernetes API server, which checks everything and runs nothing.
source "$(dirname "$0")/lib.sh"
chart=$here/quorum-$version.tgz
url=(--set publicUrl=https://quorum.example.org)

diagnose() { tail -n 5 "$here/apiserver.log"; }
field() { kubectl get "$1" quorum --output "jsonpath={$2}"; }
setting() { field deployment ".spec.template.spec.containers[0].env[?(@.name=='$1')].value"; }

openssl genrsa -out "$here/key" 2048 2>/dev/null
token=$(openssl rand -hex 16)
echo "$token,admin,admin,system:masters" >"$here/tokens"
etcd --data-dir "$here/etcd" --unsafe-no-fsync >"$here/etcd.log" 2>&1 &
# Without controllers, no namespace gets a service account.
kube-apiserver --etcd-servers http://127.0.0.1:2379 --bind-address 127.0.0.1 --advertise-address 127.0.0.1 --cert-dir "$here" \
    --service-account-key-file "$here/key" --service-account-signing-key-file "$here/key" --service-account-issuer https://127.0.0.1 \
    --token-auth-file "$here/tokens" --service-cluster-ip-range 10.96.0.0/24 --endpoint-reconciler-type none \
    --disable-admission-plugins ServiceAccount >"$here/apiserver.log" 2>&1 &
{
    kubectl config set-cluster local --server https://127.0.0.1:6443 --certificate-authority "$here/apiserver.crt"
    kubectl config set-credentials admin --token "$token"
    kubectl config set-context local --cluster local --user admin --namespace quorum
    kubectl config use-context local
} >/dev/null
build_chart "$here"

check "helm lint finds nothing" helm lint --strict "$chart" "${url[@]}"
check "it refuses to go without publicUrl" refuses publicUrl helm template quorum "$chart"
check "it refuses replicas without a bus" refuses bus helm template quorum "$chart" "${url[@]}" --set replicas=2
check "it refuses rolling updates without a bus" refuses bus helm template quorum "$chart" "${url[@]}" --set rollingUpdate=true
check "it stops all pods first, also with a bus" prints 'type: Recreate' helm template quorum "$chart" "${url[@]}" --set replicas=2,bus=nats://nats:4222

names_registry() {
    registry=registry.example.org/team source_url=https://git.example.org/quorum build_chart "$here/elsewhere"
    prints "image: \"registry.example.org/team/quorum:$version\"" helm template quorum "$here/elsewhere/quorum-$version.tgz" "${url[@]}"
    prints '^home: https://git.example.org/quorum$' helm show chart "$here/elsewhere/quorum-$version.tgz"
}
check "packed for a registry, it names the image there" names_registry

eventually kubectl get --raw /readyz
kubectl create namespace quorum >/dev/null
kubectl label namespace quorum pod-security.kubernetes.io/enforce=restricted >/dev/null

# Pod Security refuses pods and not deployments, so this asks for the pod that a controller would create.
admits_pod() {
    echo "{\"apiVersion\": \"v1\", \"kind\": \"Pod\", \"metadata\": {\"name\": \"quorum\"}, \"spec\": $(field deployment .spec.template.spec)}" |
        kubectl create --dry-run=server --filename -
}

installs() {
    eventually refuses 'violates PodSecurity' kubectl run unrestricted --image unrestricted --dry-run=server
    helm template quorum "$chart" "${url[@]}" | kubectl apply --dry-run=server --validate=strict --filename -
    prints 'one-time code' helm install quorum "$chart" "${url[@]}"
    admits_pod
    equal "$(field deployment .spec.strategy.type)" Recreate
    equal "$(field deployment '.spec.template.spec.containers[0].image')" "$registry/quorum:$version"
    equal "$(field ingress '.spec.rules[0].host')" quorum.example.org
}
check 'it installs under Pod Security "restricted"' installs

grows() {
    cat >"$here/values.yaml" <<'VALUES'
replicas: 3
bus: nats://nats:4222
rollingUpdate: true
trustedProxies: 10.244.0.0/16
env: { QUORUM_LOG_FORMAT: text, QUORUM_SOCKET_MESSAGE_BYTES: 33554432 }
envFrom: [{ secretRef: { name: quorum-settings } }]
ingress: { className: traefik, tlsSecret: "" }
volumes: [{ name: authority, configMap: { name: authority } }]
volumeMounts: [{ name: authority, mountPath: /etc/authority }]
VALUES
    helm upgrade quorum "$chart" "${url[@]}" --values "$here/values.yaml"
    admits_pod
    equal "$(field deployment .spec.strategy.rollingUpdate.maxUnavailable)" 0
    equal "$(field poddisruptionbudget .spec.maxUnavailable)" 1
    equal "$(setting QUORUM_BUS) $(setting QUORUM_LOG_FORMAT) $(setting QUORUM_SOCKET_MESSAGE_BYTES)" 'nats://nats:4222 text 33554432'
    helm rollback quorum
    equal "$(field deployment .spec.strategy.type)" Recreate
}
check "it upgrades to three replicas with a bus, and rolls back" grows

# The operator's definitions are not at hand, so only the syntax is checked.
check "postgres.yaml can be read" prints 'cluster.postgresql.cnpg.io/quorum-db' \
    kubectl label --local --filename deploy/postgres.yaml read=yes --output name
