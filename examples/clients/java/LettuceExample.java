import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisCredentials;
import io.lettuce.core.RedisURI;
import io.lettuce.core.SocketOptions;
import io.lettuce.core.SocketOptions.TcpUserTimeoutOptions;
import io.lettuce.core.StaticCredentialsProvider;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.Delay;
import io.netty.util.HashedWheelTimer;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

public class LettuceExample {
  static StaticCredentialsProvider login(String prefix) {
    var user = System.getenv(prefix + "USERNAME");
    return new StaticCredentialsProvider(RedisCredentials.just(user, System.getenv(prefix + "PASSWORD")));
  }

  static RedisURI.Builder address() {
    var address = RedisURI.builder().withSentinelMasterId(System.getenv("REDIS_SENTINEL_MASTER"));
    for (var hostAndPort : System.getenv("REDIS_SENTINELS").split(",")) {
      var sentinel = RedisURI.create("redis://" + hostAndPort);
      sentinel.setCredentialsProvider(login("REDIS_SENTINEL_"));
      address.withSentinel(sentinel);
    }
    return address.withAuthentication(login("REDIS_"));
  }

  public static void main(String[] arguments) throws InterruptedException {
    var resources = ClientResources.builder()
        // Lettuce reconnects at a tick of its timer, which by default comes every 100 ms.
        .timer(new HashedWheelTimer(10, TimeUnit.MILLISECONDS))
        .reconnectDelay(Delay.exponential(Duration.ZERO, Duration.ofMillis(200), 2, TimeUnit.MILLISECONDS))
        .build();
    var client = RedisClient.create(resources, address().withTimeout(Duration.ofSeconds(2)).build());
    // Without this, Lettuce keeps its connections to a lost node for 15 minutes. It needs the library netty-transport-native-epoll.
    var unanswered = TcpUserTimeoutOptions.builder().enable().tcpUserTimeout(Duration.ofSeconds(2)).build();
    var socket = SocketOptions.builder().connectTimeout(Duration.ofMillis(500)).tcpUserTimeout(unanswered).build();
    client.setOptions(ClientOptions.builder().socketOptions(socket).build());
    write(client);
  }

  static void write(RedisClient client) throws InterruptedException {
    var redis = client.connect().sync();
    for (int n = 1; ; n++) {
      try {
        redis.set("lettuce:" + n, String.valueOf(n));
        System.out.println("wrote " + n);
      } catch (RuntimeException error) {
        System.err.println(error.getMessage());
      }
      Thread.sleep(5);
    }
  }
}
