import os
import sys
import time

from redis.backoff import NoBackoff
from redis.exceptions import RedisError
from redis.retry import Retry
from redis.sentinel import Sentinel

sentinel = Sentinel(
    [tuple(at.split(":")) for at in os.environ["REDIS_SENTINELS"].split(",")],
    sentinel_kwargs={
        "username": os.environ.get("REDIS_SENTINEL_USERNAME"),
        "password": os.environ["REDIS_SENTINEL_PASSWORD"],
        "socket_timeout": 1,
        "socket_connect_timeout": 0.5,
        "retry": Retry(NoBackoff(), 0),
    },
    username=os.environ.get("REDIS_USERNAME"),
    password=os.environ["REDIS_PASSWORD"],
    socket_timeout=2,
    socket_connect_timeout=0.5,
)
redis = sentinel.master_for(os.environ["REDIS_SENTINEL_MASTER"])

n = 0
while True:
    n += 1
    try:
        redis.set(f"redis-py:{n}", n)
        print("wrote", n, flush=True)
    except RedisError as error:
        print(error, file=sys.stderr)
    time.sleep(0.005)
