package main

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"os"
	"strings"
	"time"

	"github.com/redis/go-redis/v9"
)

func main() {
	options := &redis.ClusterOptions{
		Addrs:       strings.Split(os.Getenv("REDIS_CLUSTER_NODES"), ","),
		Username:    os.Getenv("REDIS_USERNAME"),
		Password:    os.Getenv("REDIS_PASSWORD"),
		DialTimeout: time.Second,
		ReadTimeout: 2 * time.Second,
	}
	if os.Getenv("REDIS_TLS") != "" {
		roots := x509.NewCertPool()
		roots.AppendCertsFromPEM([]byte(os.Getenv("REDIS_TLS_CA")))
		// Redirects name IP addresses, which the certificate does not have.
		options.TLSConfig = &tls.Config{RootCAs: roots, ServerName: os.Getenv("REDIS_TLS_SERVERNAME")}
	}
	client := redis.NewClusterClient(options)
	for n := 1; ; n++ {
		if err := client.Set(context.Background(), fmt.Sprint("go-redis:", n), n, 0).Err(); err != nil {
			fmt.Fprintln(os.Stderr, err)
		} else {
			fmt.Println("wrote", n)
		}
		time.Sleep(20 * time.Millisecond)
	}
}
