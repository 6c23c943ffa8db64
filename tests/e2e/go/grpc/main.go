// A gRPC producer with the library's default settings, without TLS. Usage: grpc TOPIC USER PASSWORD PROXY:PORT [DELAY]
//
// With a delay such as 48h, it delays the messages with odd numbers.
// It prints a line for each acknowledged message, in the format of tests/e2e/java/Journal.java.
package main

import (
	"context"
	"fmt"
	"io"
	"log"
	"os"
	"time"

	rocketmq "github.com/apache/rocketmq-clients/golang/v5"
	"github.com/apache/rocketmq-clients/golang/v5/credentials"
)

func main() {
	go func() {
		// The test closes stdin when it is done.
		_, _ = io.Copy(io.Discard, os.Stdin)
		os.Exit(0)
	}()
	topic := os.Args[1]
	rocketmq.EnableSsl = false
	os.Setenv("rocketmq.client.logRoot", os.TempDir())
	rocketmq.ResetLogger()
	user := &credentials.SessionCredentials{AccessKey: os.Args[2], AccessSecret: os.Args[3]}
	config := &rocketmq.Config{Endpoint: os.Args[4], Credentials: user}
	sender, err := rocketmq.NewProducer(config, rocketmq.WithTopics(topic))
	if err == nil {
		err = sender.Start()
	}
	if err != nil {
		log.Fatal(err)
	}
	for number := 0; ; number++ {
		id := fmt.Sprintf("%s-%d", topic, number)
		message := &rocketmq.Message{Topic: topic, Body: []byte(id)}
		message.SetKeys(id)
		if len(os.Args) > 5 && number%2 == 1 {
			delay, err := time.ParseDuration(os.Args[5])
			if err != nil {
				log.Fatal(err)
			}
			message.SetDelayTimestamp(time.Now().Add(delay))
		}
		if receipts, err := sender.Send(context.Background(), message); err != nil {
			log.Print(err)
		} else {
			// A receipt names neither the broker nor the queue.
			fmt.Printf("%s\t-\t0\t%d\t%d\n", id, receipts[0].Offset, time.Now().UnixMilli())
		}
		time.Sleep(20 * time.Millisecond)
	}
}
