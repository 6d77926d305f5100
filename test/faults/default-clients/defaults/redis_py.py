import os
import sys
import time

from redis.exceptions import RedisError
from redis.sentinel import Sentinel

sentinel = Sentinel(
    [tuple(at.split(":")) for at in os.environ["REDIS_SENTINELS"].split(",")],
    sentinel_kwargs={"password": os.environ["REDIS_SENTINEL_PASSWORD"]},
    password=os.environ["REDIS_PASSWORD"],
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
