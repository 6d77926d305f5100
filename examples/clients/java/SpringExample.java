package example;

import io.lettuce.core.SocketOptions;
import io.lettuce.core.SocketOptions.KeepAliveOptions;
import io.lettuce.core.SocketOptions.TcpUserTimeoutOptions;
import io.lettuce.core.SslVerifyMode;
import java.time.Duration;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.CommandLineRunner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.boot.data.redis.autoconfigure.LettuceClientConfigurationBuilderCustomizer;
import org.springframework.boot.data.redis.autoconfigure.LettuceClientOptionsBuilderCustomizer;
import org.springframework.context.annotation.Bean;
import org.springframework.context.event.EventListener;
import org.springframework.session.data.redis.RedisIndexedSessionRepository;
import org.springframework.session.events.SessionExpiredEvent;

/** Sessions in Redis, and an event when one expires. Spring Boot reads the variables of `EnvStyle.SPRING`. */
@SpringBootApplication
public class SpringExample {
  public static void main(String[] arguments) {
    SpringApplication.run(SpringExample.class, arguments);
  }

  /** Without this, Lettuce keeps its connections to a lost node for 15 minutes. It needs the library netty-transport-native-epoll. */
  @Bean
  LettuceClientOptionsBuilderCustomizer limits() {
    var unanswered = TcpUserTimeoutOptions.builder().enable().tcpUserTimeout(Duration.ofSeconds(2)).build();
    // For a connection that only listens to events
    var silent = KeepAliveOptions.builder().enable().idle(Duration.ofSeconds(5)).interval(Duration.ofSeconds(1)).count(3).build();
    var socket = SocketOptions.builder().connectTimeout(Duration.ofMillis(500)).tcpUserTimeout(unanswered).keepAlive(silent).build();
    return options -> options.socketOptions(socket);
  }

  /** With TLS: Sentinel names servers by their IP addresses, which are not in the certificate. So Lettuce checks its authority alone. */
  @Bean
  LettuceClientConfigurationBuilderCustomizer tls(@Value("${spring.data.redis.ssl.enabled:false}") boolean enabled) {
    return client -> {
      if (enabled) client.useSsl().verifyPeer(SslVerifyMode.CA);
    };
  }

  @EventListener
  void expired(SessionExpiredEvent event) {
    System.out.println("expired " + event.getSessionId());
  }

  @Bean
  CommandLineRunner write(RedisIndexedSessionRepository sessions) {
    return arguments -> {
      for (int n = 1; ; n++) {
        try {
          var session = sessions.createSession();
          session.setMaxInactiveInterval(Duration.ofSeconds(2));
          session.setAttribute("number", n);
          sessions.save(session);
          System.out.println("wrote " + n);
        } catch (RuntimeException error) {
          System.err.println(error.getMessage());
        }
        Thread.sleep(20);
      }
    };
  }
}
