import io.lettuce.core.RedisClient;

public class LettuceDefaults {
  public static void main(String[] arguments) throws InterruptedException {
    LettuceExample.write(RedisClient.create(LettuceExample.address().build()));
  }
}
