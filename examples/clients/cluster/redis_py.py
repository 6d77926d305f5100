import os
import sys
import time

from redis.cluster import RedisCluster
from redis.exceptions import RedisClusterException, RedisError

# Redirects name IP addresses, which the certificate does not have, and redis-py can't check another
# name. So it accepts any certificate from this CA.
tls = {"ssl": True, "ssl_ca_data": os.environ.get("REDIS_TLS_CA"), "ssl_check_hostname": False}
redis = RedisCluster(
    host=os.environ["REDIS_HOST"],
    port=int(os.environ["REDIS_PORT"]),
    username=os.environ.get("REDIS_USERNAME"),
    password=os.environ["REDIS_PASSWORD"],
    socket_timeout=2,
    socket_connect_timeout=1,
    **(tls if "REDIS_TLS" in os.environ else {}),
)

n = 0
while True:
    n += 1
    try:
        redis.set(f"redis-py:{n}", n)
        print("wrote", n, flush=True)
    except (RedisError, RedisClusterException) as error:
        print(error, file=sys.stderr)
    time.sleep(0.02)
