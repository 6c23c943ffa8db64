//go:build remoting

package main

import (
	"context"
	"fmt"
	"log"
	"strconv"
	"strings"
	"time"

	rocketmq "github.com/apache/rocketmq-client-go/v2"
	"github.com/apache/rocketmq-client-go/v2/consumer"
	"github.com/apache/rocketmq-client-go/v2/primitive"
	"github.com/apache/rocketmq-client-go/v2/producer"
	"github.com/apache/rocketmq-client-go/v2/rlog"
)

const (
	// delayLevel is five seconds.
	delayLevel  = 2
	failureTime = 1500 * time.Millisecond
)

var credentials = primitive.Credentials{AccessKey: user, SecretKey: password}

func init() {
	rlog.SetLogLevel("warn")
	// The library panics after it has reported the timeout of an asynchronous send.
	primitive.PanicHandler = func(cause any) { log.Print("panic: ", cause) }
}

type resolver struct{}

func outcome(message *primitive.Message) primitive.LocalTransactionState {
	if commits(parseNumber(message.GetKeys())) {
		return primitive.CommitMessageState
	}
	return primitive.RollbackMessageState
}

func (resolver) ExecuteLocalTransaction(message *primitive.Message) primitive.LocalTransactionState {
	if awaitsCheck(parseNumber(message.GetKeys())) {
		return primitive.UnknowState
	}
	return outcome(message)
}

func (resolver) CheckLocalTransaction(message *primitive.MessageExt) primitive.LocalTransactionState {
	return outcome(&message.Message)
}

func (h *history) message(number int64) *primitive.Message {
	message := primitive.NewMessage(h.topic, h.body()).WithKeys([]string{strconv.FormatInt(number, 10)})
	if h.is("delayed") {
		message.WithDelayTimeLevel(delayLevel)
	} else if h.is("timer") {
		message.WithProperty("TIMER_DELAY_MS", strconv.FormatInt(delay.Milliseconds(), 10))
	}
	return message.WithShardingKey(strconv.FormatInt(number%orderKeys, 10))
}

func sendError(result *primitive.SendResult, err error) error {
	if err == nil && result.Status != primitive.SendOK {
		return fmt.Errorf("status %d", result.Status)
	}
	return err
}

// startProducer returns a function that sends the message with a number.
func (h *history) startProducer() func(int64) {
	// Clients with the same instance name would share their routes.
	options := []producer.Option{producer.WithNameServer(strings.Split(server, ";")), producer.WithCredentials(credentials),
		producer.WithGroupName(h.topic), producer.WithInstanceName(h.topic)}
	if h.is("transactional") {
		sender, err := rocketmq.NewTransactionProducer(resolver{}, options...)
		must(err)
		must(sender.Start())
		return func(number int64) {
			sent := time.Now()
			result, err := sender.SendMessageInTransaction(context.Background(), h.message(number))
			if err == nil {
				err = sendError(result.SendResult, nil)
			}
			h.recordSend(number, sent, err)
		}
	}
	if h.is("ordered") {
		options = append(options, producer.WithQueueSelector(producer.NewHashQueueSelector()))
	}
	sender, err := rocketmq.NewProducer(options...)
	must(err)
	must(sender.Start())
	return func(number int64) {
		sent := time.Now()
		switch {
		case h.is("async"):
			done := func(_ context.Context, result *primitive.SendResult, err error) {
				h.recordSend(number, sent, sendError(result, err))
			}
			if err := sender.SendAsync(context.Background(), done, h.message(number)); err != nil {
				h.recordSend(number, sent, err)
			}
		case h.is("batch"):
			second := h.nextNumber()
			err := sendError(sender.SendSync(context.Background(), h.message(number), h.message(second)))
			h.recordSend(number, sent, err)
			h.recordSend(second, sent, err)
		default:
			h.recordSend(number, sent, sendError(sender.SendSync(context.Background(), h.message(number))))
		}
	}
}

// receive gets one message at a time, which is the library's default.
func (h *history) receive(ctx context.Context, messages ...*primitive.MessageExt) (consumer.ConsumeResult, error) {
	if h.consume(parseNumber(messages[0].GetKeys()), messages[0].ReconsumeTimes == 0) {
		return consumer.ConsumeSuccess, nil
	}
	if delivery, ok := primitive.GetConcurrentlyCtx(ctx); ok && h.is("dead-lettered") {
		delivery.DelayLevelWhenNextConsume = -1
	}
	// The failure takes time, so that some retries are sent after a fault has begun.
	time.Sleep(failureTime)
	return consumer.ConsumeRetryLater, nil
}

func (h *history) startConsumer() {
	reader, err := rocketmq.NewPushConsumer(consumer.WithNameServer(strings.Split(server, ";")),
		consumer.WithCredentials(credentials), consumer.WithGroupName(h.group), consumer.WithInstance(h.group),
		consumer.WithConsumeFromWhere(consumer.ConsumeFromFirstOffset), consumer.WithConsumerOrder(h.is("ordered")))
	must(err)
	must(reader.Subscribe(h.topic, consumer.MessageSelector{}, h.receive))
	must(reader.Start())
}
