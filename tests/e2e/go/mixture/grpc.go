//go:build grpc

package main

import (
	"context"
	"log"
	"os"
	"strconv"
	"strings"
	"time"

	rocketmq "github.com/apache/rocketmq-clients/golang/v5"
	"github.com/apache/rocketmq-clients/golang/v5/credentials"
)

const (
	invisibleTime = 20 * time.Second
	startTimeout  = 30 * time.Second
	batchSize     = 16
)

func init() {
	rocketmq.EnableSsl = os.Getenv("RMQ_CA") != ""
	must(os.Setenv("rocketmq.client.logRoot", os.TempDir()))
	rocketmq.ResetLogger()
}

func (h *history) config() *rocketmq.Config {
	return &rocketmq.Config{Endpoint: server, ConsumerGroup: h.group,
		Credentials: &credentials.SessionCredentials{AccessKey: user, AccessSecret: password}}
}

// start creates and starts a client. On a busy machine, its first request can time out. If that request is the one
// for its settings, Start never returns.
func start[T interface{ Start() error }](create func() (T, error)) T {
	for {
		client, err := create()
		must(err)
		started := make(chan error, 1)
		go func() { started <- client.Start() }()
		select {
		case err = <-started:
		case <-time.After(startTimeout):
			err = context.DeadlineExceeded
		}
		if err == nil {
			return client
		}
		log.Print("cannot start a client: ", err)
		time.Sleep(time.Second)
	}
}

func numberOf(message *rocketmq.MessageView) int64 {
	return parseNumber(message.GetKeys()[0])
}

func outcome(message *rocketmq.MessageView) rocketmq.TransactionResolution {
	if commits(numberOf(message)) {
		return rocketmq.COMMIT
	}
	return rocketmq.ROLLBACK
}

// startProducer returns a function that sends the message with a number.
func (h *history) startProducer() func(int64) {
	sender := start(func() (rocketmq.Producer, error) {
		return rocketmq.NewProducer(h.config(), rocketmq.WithTopics(h.topic),
			rocketmq.WithTransactionChecker(&rocketmq.TransactionChecker{Check: outcome}))
	})
	return func(number int64) { h.send(sender, number) }
}

func (h *history) send(sender rocketmq.Producer, number int64) {
	sent := time.Now()
	message := &rocketmq.Message{Topic: h.topic, Body: h.body()}
	message.SetKeys(strconv.FormatInt(number, 10))
	if h.is("ordered") {
		message.SetMessageGroup(strconv.FormatInt(number%orderKeys, 10))
	} else if h.is("timer") {
		message.SetDelayTimestamp(sent.Add(delay))
	}
	if !h.is("transactional") {
		_, err := sender.Send(context.Background(), message)
		h.recordSend(number, sent, err)
		return
	}
	transaction := sender.BeginTransaction()
	_, err := sender.SendWithTransaction(context.Background(), message, transaction)
	// From here on, the broker must resolve the transaction, even if the next request fails.
	h.recordSend(number, sent, err)
	if err != nil || awaitsCheck(number) {
		return
	}
	if commits(number) {
		err = transaction.Commit()
	} else {
		err = transaction.RollBack()
	}
	if err != nil {
		h.recordSend(number, sent, err)
	}
}

func (h *history) receive(message *rocketmq.MessageView) rocketmq.ConsumerResult {
	if h.consume(numberOf(message), message.GetDeliveryAttempt() == 1) {
		return rocketmq.SUCCESS
	}
	return rocketmq.FAILURE
}

func (h *history) startConsumer() {
	subscription := map[string]*rocketmq.FilterExpression{h.topic: rocketmq.SUB_ALL}
	if strings.Contains(h.topic, "simple") {
		go h.receiveForever(start(func() (rocketmq.SimpleConsumer, error) {
			return rocketmq.NewSimpleConsumer(h.config(), rocketmq.WithSimpleAwaitDuration(5*time.Second),
				rocketmq.WithSimpleSubscriptionExpressions(subscription))
		}))
		return
	}
	start(func() (rocketmq.PushConsumer, error) {
		return rocketmq.NewPushConsumer(h.config(), rocketmq.WithPushSubscriptionExpressions(subscription),
			rocketmq.WithPushMessageListener(&rocketmq.FuncMessageListener{Consume: h.receive}))
	})
}

// receiveForever leaves a failed message unacknowledged, so that it is delivered again after its invisible time.
func (h *history) receiveForever(reader rocketmq.SimpleConsumer) {
	for {
		messages, err := reader.Receive(context.Background(), batchSize, invisibleTime)
		if err != nil {
			log.Print(h.topic, ": ", err)
			time.Sleep(time.Second)
		}
		for _, message := range messages {
			if h.receive(message) == rocketmq.SUCCESS {
				go func() { _ = reader.Ack(context.Background(), message) }()
			}
		}
	}
}
