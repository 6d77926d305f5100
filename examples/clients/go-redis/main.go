package main

import (
	"context"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"
)

func main() {
	client := redis.NewFailoverClient(&redis.FailoverOptions{
		SentinelAddrs:    strings.Split(os.Getenv("REDIS_SENTINELS"), ","),
		MasterName:       os.Getenv("REDIS_SENTINEL_MASTER"),
		Username:         os.Getenv("REDIS_USERNAME"),
		Password:         os.Getenv("REDIS_PASSWORD"),
		SentinelUsername: os.Getenv("REDIS_SENTINEL_USERNAME"),
		SentinelPassword: os.Getenv("REDIS_SENTINEL_PASSWORD"),
		DialTimeout:      500 * time.Millisecond,
		ReadTimeout:      2 * time.Second,
	})
	for n := 1; ; n++ {
		if err := client.Set(context.Background(), fmt.Sprint("go-redis:", n), n, 0).Err(); err != nil {
			fmt.Fprintln(os.Stderr, err)
		} else {
			fmt.Println("wrote", n)
		}
		time.Sleep(5 * time.Millisecond)
	}
}
