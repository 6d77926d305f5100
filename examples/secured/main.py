# The same app as main.ts: ACL users and TLS from cert-manager, for two applications.
import cdk8s_plus_27 as kplus
from cdk8s import ApiObject, App, Chart, JsonPatch
from cdk8s_redis_ha import AclAccess, AclUserProps, Auth, ClientAuthentication, IssuerReference, Redis, Tls

app = App()
chart = Chart(app, "shop", namespace="shop")
redis = Redis(
    chart,
    "redis",
    auth=Auth.acl(
        users=[
            AclUserProps(name="orders", keys=["order:*", "cart:*"], channels=["order:*"]),
            AclUserProps(name="reports", access=AclAccess.read_only(), keys=["order:*"]),
        ]
    ),
    tls=Tls.cert_manager(issuer_ref=IssuerReference(name="redis-ca"), client_authentication=ClientAuthentication.OPTIONAL),
)

for name in ["orders", "reports"]:
    workload = kplus.Deployment(chart, name, metadata={"name": name})
    workload.add_container(
        image=f"registry.example.org/{name}:1.0",
        port_number=8080,
        readiness=kplus.Probe.from_http_get("/ready"),
        liveness=kplus.Probe.from_http_get("/live"),
        security_context={"user": 10001},
    )
    redis.connect(workload, user=name)

    # Pod Security `restricted` requires two settings for which cdk8s-plus-27 has no props.
    pod = "/spec/template/spec"
    ApiObject.of(workload).add_json_patch(
        JsonPatch.add(f"{pod}/securityContext/seccompProfile", {"type": "RuntimeDefault"}),
        JsonPatch.add(f"{pod}/containers/0/securityContext/capabilities", {"drop": ["ALL"]}),
    )
app.synth()
