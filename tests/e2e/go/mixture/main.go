// Sends and consumes several kinds of message with the library's default settings, like tests/e2e/java/Mixture.java.
//
// Usage: mixture TOPIC,TOPIC... NAME_SERVER_IP:PORT USER PASSWORD SEND_INTERVAL. A topic's name is "go-" and its kind.
// At the end of stdin, it waits for the consumers and prints a JSON report.
package main

import (
	"context"
	"encoding/json"
	"fmt"
	"io"
	"log"
	"os"
	"strconv"
	"strings"
	"sync"
	"time"

	rocketmq "github.com/apache/rocketmq-client-go/v2"
	"github.com/apache/rocketmq-client-go/v2/consumer"
	"github.com/apache/rocketmq-client-go/v2/primitive"
	"github.com/apache/rocketmq-client-go/v2/producer"
	"github.com/apache/rocketmq-client-go/v2/rlog"
)

const (
	keys   = 4
	warmUp = 45 * time.Second
)

// lock guards every kind.
var lock sync.Mutex

type kind struct {
	Acknowledged int            `json:"acknowledged"`
	Lost         int            `json:"lost"`
	Twice        int            `json:"twice"`
	Disordered   int            `json:"disordered"`
	LongestMs    int64          `json:"longestMs"`
	DelayMs      int64          `json:"delayMs"`
	Errors       map[string]int `json:"errors"`

	topic            string
	started, lastAck time.Time
	acknowledged     []int
	received         map[int]int
	lastOfKey        [keys]int
}

type committer struct{}

func (committer) ExecuteLocalTransaction(*primitive.Message) primitive.LocalTransactionState {
	return primitive.CommitMessageState
}

func (committer) CheckLocalTransaction(*primitive.MessageExt) primitive.LocalTransactionState {
	return primitive.CommitMessageState
}

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func credentials() primitive.Credentials {
	return primitive.Credentials{AccessKey: os.Args[3], SecretKey: os.Args[4]}
}

func (k *kind) message(number int) *primitive.Message {
	message := primitive.NewMessage(k.topic, []byte(strconv.Itoa(number)))
	if k.topic == "go-delayed" {
		message.WithDelayTimeLevel(1)
	}
	return message.WithShardingKey(strconv.Itoa(number % keys))
}

func (k *kind) record(result *primitive.SendResult, err error, numbers ...int) {
	lock.Lock()
	defer lock.Unlock()
	if err == nil && result.Status != primitive.SendOK {
		err = fmt.Errorf("status %d", result.Status)
	}
	if err != nil {
		log.Print(k.topic, ": ", err)
		k.Errors[err.Error()]++
		return
	}
	if len(k.acknowledged) > 0 {
		k.LongestMs = max(k.LongestMs, time.Since(k.lastAck).Milliseconds())
	}
	k.lastAck = time.Now()
	k.acknowledged = append(k.acknowledged, numbers...)
}

// startProducer returns a function that sends the message with a number.
func (k *kind) startProducer() func(int) {
	// Clients with the same instance name would share their routes.
	options := []producer.Option{producer.WithNameServer(os.Args[2:3]), producer.WithCredentials(credentials()),
		producer.WithGroupName(k.topic), producer.WithInstanceName(k.topic)}
	if k.topic == "go-transactional" {
		sender, err := rocketmq.NewTransactionProducer(committer{}, options...)
		must(err)
		must(sender.Start())
		return func(number int) {
			if result, err := sender.SendMessageInTransaction(context.Background(), k.message(number)); err != nil {
				k.record(nil, err)
			} else {
				k.record(result.SendResult, nil, number)
			}
		}
	}
	if k.topic == "go-ordered" {
		options = append(options, producer.WithQueueSelector(producer.NewHashQueueSelector()))
	}
	sender, err := rocketmq.NewProducer(options...)
	must(err)
	must(sender.Start())
	return func(number int) {
		switch k.topic {
		case "go-async":
			done := func(_ context.Context, result *primitive.SendResult, err error) { k.record(result, err, number) }
			if err := sender.SendAsync(context.Background(), done, k.message(number)); err != nil {
				k.record(nil, err)
			}
		case "go-batch":
			result, err := sender.SendSync(context.Background(), k.message(2*number), k.message(2*number+1))
			k.record(result, err, 2*number, 2*number+1)
		default:
			result, err := sender.SendSync(context.Background(), k.message(number))
			k.record(result, err, number)
		}
	}
}

func (k *kind) receive(_ context.Context, messages ...*primitive.MessageExt) (consumer.ConsumeResult, error) {
	lock.Lock()
	defer lock.Unlock()
	for _, message := range messages {
		number, err := strconv.Atoi(string(message.Body))
		must(err)
		if k.received[number]++; k.received[number] > 1 {
			k.Twice++
			continue
		}
		if k.lastOfKey[number%keys] > number {
			k.Disordered++
		}
		k.lastOfKey[number%keys] = max(k.lastOfKey[number%keys], number)
		due := time.UnixMilli(message.BornTimestamp)
		if k.topic == "go-delayed" {
			due = due.Add(time.Second)
		}
		if delay := time.Since(due).Milliseconds(); due.Sub(k.started) > warmUp && delay > k.DelayMs {
			log.Print(k.topic, ": longest delay in ms: ", delay)
			k.DelayMs = delay
		}
	}
	return consumer.ConsumeSuccess, nil
}

func (k *kind) run(running context.Context, interval time.Duration) {
	reader, err := rocketmq.NewPushConsumer(consumer.WithNameServer(os.Args[2:3]), consumer.WithCredentials(credentials()),
		consumer.WithGroupName("mixture-"+k.topic), consumer.WithInstance("consumer-"+k.topic),
		consumer.WithConsumeFromWhere(consumer.ConsumeFromFirstOffset), consumer.WithConsumerOrder(k.topic == "go-ordered"))
	must(err)
	must(reader.Subscribe(k.topic, consumer.MessageSelector{}, k.receive))
	must(reader.Start())
	send := k.startProducer()
	for number := 1; running.Err() == nil; number++ {
		send(number)
		time.Sleep(interval)
	}
}

func (k *kind) countLost() int {
	lock.Lock()
	defer lock.Unlock()
	k.Acknowledged, k.Lost = len(k.acknowledged), 0
	for _, number := range k.acknowledged {
		if k.received[number] == 0 {
			k.Lost++
		}
	}
	return k.Lost
}

func main() {
	rlog.SetLogLevel("warn")
	// The library panics after it has reported the timeout of an asynchronous send.
	primitive.PanicHandler = func(cause any) { log.Print("panic: ", cause) }
	running, stop := context.WithCancel(context.Background())
	interval, err := time.ParseDuration(os.Args[5])
	must(err)
	kinds := map[string]*kind{}
	topics := strings.Split(os.Args[1], ",")
	for _, topic := range topics {
		kinds[topic] = &kind{topic: topic, started: time.Now(), Errors: map[string]int{}, received: map[int]int{}}
		go kinds[topic].run(running, interval)
		// Spread the clients over the route refresh interval.
		time.Sleep(30 * time.Second / time.Duration(len(topics)))
	}
	_, err = io.Copy(io.Discard, os.Stdin)
	must(err)
	stop()
	deadline := time.Now().Add(90 * time.Second)
	for _, k := range kinds {
		for k.countLost() > 0 && time.Now().Before(deadline) {
			time.Sleep(200 * time.Millisecond)
		}
	}
	lock.Lock()
	must(json.NewEncoder(os.Stdout).Encode(map[string]any{"kinds": kinds}))
}
