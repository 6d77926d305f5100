import java.util.Arrays;
import java.util.stream.Collectors;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.RedisSentinelClient;

public class JedisExample {
  static JedisClientConfig login(String prefix) {
    return DefaultJedisClientConfig.builder()
        .user(System.getenv(prefix + "USERNAME"))
        .password(System.getenv(prefix + "PASSWORD"))
        .connectionTimeoutMillis(500)
        .socketTimeoutMillis(2000)
        .build();
  }

  public static void main(String[] arguments) throws InterruptedException {
    var sentinels = Arrays.stream(System.getenv("REDIS_SENTINELS").split(",")).map(HostAndPort::from).collect(Collectors.toSet());
    var master = System.getenv("REDIS_SENTINEL_MASTER");
    var builder = RedisSentinelClient.builder().masterName(master).sentinels(sentinels);
    try (var redis = builder.clientConfig(login("REDIS_")).sentinelClientConfig(login("REDIS_SENTINEL_")).build()) {
      for (int n = 1; ; n++) {
        try {
          redis.set("jedis:" + n, String.valueOf(n));
          System.out.println("wrote " + n);
        } catch (RuntimeException error) {
          System.err.println(error.getMessage());
        }
        Thread.sleep(20);
      }
    }
  }
}
