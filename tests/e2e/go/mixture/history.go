// Sends and consumes several kinds of message with a library's default settings, and prints their history.
// This file is built with either remoting.go or grpc.go. It has the rules of tests/e2e/java/history/History.java.
//
// Usage: mixture TOPIC,TOPIC... SERVER:PORT;... USER PASSWORD SEND_INTERVAL_MS. A topic's name ends with its kind.
// It stops sending at the end of stdin. Any input repairs the consumers of the kind `failing`.
package main

import (
	"bufio"
	"crypto/rand"
	"fmt"
	"log"
	"os"
	"strconv"
	"strings"
	"sync/atomic"
	"time"
)

const (
	orderKeys = 4
	delay     = 5 * time.Second
)

var server, user, password = os.Args[2], os.Args[3], os.Args[4]

var isStopped, isRepaired atomic.Bool

// history records what happens to the messages of one topic.
type history struct {
	topic, group string
	lastNumber   int64
}

func must(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func parseNumber(text string) int64 {
	number, err := strconv.ParseInt(strings.TrimSpace(text), 10, 64)
	must(err)
	return number
}

// awaitsCheck returns true if the transaction stays open until the broker checks it.
func awaitsCheck(number int64) bool {
	return number%10 == 0 || number%10 == 2
}

func commits(number int64) bool {
	return number%10 != 1 && number%10 != 2
}

func (h *history) is(kind string) bool {
	return strings.HasSuffix(h.topic, kind)
}

// body is large and incompressible for the kind `failing`.
func (h *history) body() []byte {
	if !h.is("failing") {
		return make([]byte, 200)
	}
	body := make([]byte, 128<<10)
	rand.Read(body)
	return body
}

func (h *history) nextNumber() int64 {
	h.lastNumber++
	return h.lastNumber
}

func (h *history) record(event string, number int64, detail any) {
	fmt.Printf("%d\t%s\t%s\t%d\t%v\n", time.Now().UnixMilli(), event, h.topic, number, detail)
}

// recordSend records a failure, or an acknowledgement and when a consumer should get the message.
func (h *history) recordSend(number int64, sent time.Time, err error) {
	switch {
	case err != nil:
		h.record("failed", number, strings.Join(strings.Fields(err.Error()), " "))
	case h.is("retried") || h.is("dead-lettered") || h.is("transactional") && awaitsCheck(number):
		h.record("acknowledged", number, 0)
	case h.is("delayed") || h.is("timer"):
		h.record("acknowledged", number, sent.Add(delay).UnixMilli())
	default:
		h.record("acknowledged", number, sent.UnixMilli())
	}
}

// consume records a delivery, and returns false if the consumer must report a failure.
func (h *history) consume(number int64, isFirstAttempt bool) bool {
	if h.is("dead-lettered") || h.is("retried") && isFirstAttempt || h.is("failing") && !isRepaired.Load() {
		h.record("rejected", number, "")
		return false
	}
	h.record("consumed", number, "")
	return true
}

func (h *history) sendAll(send func(int64), interval time.Duration) {
	h.record("started", 0, "")
	for !isStopped.Load() {
		number := h.nextNumber()
		if h.is("transactional") && !commits(number) {
			h.record("rolled-back", number, "")
		}
		send(number)
		time.Sleep(interval)
	}
	h.record("stopped", 0, "")
}

func main() {
	interval := time.Duration(parseNumber(os.Args[5])) * time.Millisecond
	topics := strings.Split(os.Args[1], ",")
	for _, topic := range topics {
		h := &history{topic: topic, group: "mixture-" + topic, lastNumber: time.Now().UnixMilli() * 1000}
		h.startConsumer()
		go h.sendAll(h.startProducer(), interval)
		// Spread the clients over the route refresh interval.
		time.Sleep(30 * time.Second / time.Duration(len(topics)))
	}
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		isRepaired.Store(true)
	}
	isStopped.Store(true)
	select {}
}
