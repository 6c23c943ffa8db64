// A remoting producer with the library's default settings. Usage: remoting TOPIC USER PASSWORD NAME_SERVER_IP:PORT...
//
// It prints a line for each acknowledged message, in the format of tests/e2e/java/Journal.java.
package main

import (
	"context"
	"fmt"
	"log"
	"os"
	"time"

	rocketmq "github.com/apache/rocketmq-client-go/v2"
	"github.com/apache/rocketmq-client-go/v2/primitive"
	"github.com/apache/rocketmq-client-go/v2/producer"
)

func main() {
	topic := os.Args[1]
	credentials := primitive.Credentials{AccessKey: os.Args[2], SecretKey: os.Args[3]}
	sender, err := rocketmq.NewProducer(producer.WithNameServer(os.Args[4:]), producer.WithCredentials(credentials))
	if err == nil {
		err = sender.Start()
	}
	if err != nil {
		log.Fatal(err)
	}
	for number := 0; ; number++ {
		id := fmt.Sprintf("%s-%d", topic, number)
		sent, err := sender.SendSync(context.Background(), primitive.NewMessage(topic, []byte(id)).WithKeys([]string{id}))
		if err != nil {
			log.Print(err)
		} else if sent.Status == primitive.SendOK {
			queue := sent.MessageQueue
			fmt.Printf("%s\t%s\t%d\t%d\t%d\n", id, queue.BrokerName, queue.QueueId, sent.QueueOffset, time.Now().UnixMilli())
		}
		time.Sleep(20 * time.Millisecond)
	}
}
