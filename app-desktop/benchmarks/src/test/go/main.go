// Goload loads a JetStream server through an unmodified nats.go.
package main

import (
	"bufio"
	"bytes"
	"context"
	"errors"
	"flag"
	"fmt"
	"log"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

const (
	batch    = 1000
	patience = 30 * time.Second
	usage    = `Usage: goload URL [create|publish|publish-one|consume [OPTION...]]
Without a command, goload connects, prints "ready", and runs each line of its input as one.`
)

type load struct {
	js                            jetstream.JetStream
	stream, subject, consumer     string
	count, size, window, replicas int
	ack                           bool
}

func main() {
	log.SetFlags(0)
	log.SetPrefix("goload: ")
	if len(os.Args) < 2 || !strings.HasPrefix(os.Args[1], "nats://") {
		fmt.Fprintln(os.Stderr, usage)
		os.Exit(2)
	}
	connection, err := nats.Connect(os.Args[1], nats.Timeout(patience), nats.NoReconnect())
	check(err)
	defer connection.Close()
	if len(os.Args) > 2 {
		run(connection, os.Args[2:])
		return
	}
	fmt.Println("ready")
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		if args := strings.Fields(lines.Text()); len(args) > 0 {
			run(connection, args)
		}
	}
}

// run prints one line, which starts with the figure if the command measures one.
func run(connection *nats.Conn, args []string) {
	var l load
	flags := flag.NewFlagSet(args[0], flag.ExitOnError)
	flags.StringVar(&l.stream, "stream", "bench", "the stream")
	flags.StringVar(&l.subject, "subject", "bench.one", "the subject")
	flags.StringVar(&l.consumer, "consumer", "", "an existing consumer (default: a new one)")
	flags.IntVar(&l.count, "count", 100_000, "messages")
	flags.IntVar(&l.size, "size", 128, "bytes of a message")
	flags.IntVar(&l.window, "window", 4000, "publishes in flight")
	flags.IntVar(&l.replicas, "replicas", 1, "replicas of a created stream")
	flags.BoolVar(&l.ack, "ack", true, "acknowledge each consumed message")
	check(flags.Parse(args[1:]))
	if min(l.count, l.size, l.window) < 1 {
		log.Fatalf("-count, -size and -window must be at least 1, but are %d, %d and %d", l.count, l.size, l.window)
	}
	var err error
	l.js, err = jetstream.New(connection,
		jetstream.WithDefaultTimeout(patience),
		jetstream.WithPublishAsyncMaxPending(l.window),
		jetstream.WithPublishAsyncErrHandler(func(_ jetstream.JetStream, _ *nats.Msg, err error) { check(err) }))
	check(err)
	switch args[0] {
	case "create":
		l.create()
	case "publish":
		l.publish()
	case "publish-one":
		l.publishOne()
	case "consume":
		l.consume()
	default:
		log.Fatalf("Unknown command %q\n%s", args[0], usage)
	}
}

// create replaces the stream with an empty one.
func (l load) create() {
	if err := l.js.DeleteStream(context.Background(), l.stream); !errors.Is(err, jetstream.ErrStreamNotFound) {
		check(err)
	}
	stream, err := l.js.CreateStream(context.Background(),
		jetstream.StreamConfig{Name: l.stream, Subjects: []string{l.subject}, Replicas: l.replicas})
	check(err)
	if cluster := stream.CachedInfo().Cluster; cluster != nil {
		fmt.Println("created with the leader", cluster.Leader)
	} else {
		fmt.Println("created")
	}
}

func (l load) publish() {
	payload := bytes.Repeat([]byte("x"), l.size)
	stallWait := jetstream.WithStallWait(patience)
	start := time.Now()
	for range l.count {
		_, err := l.js.PublishAsync(l.subject, payload, stallWait)
		check(err)
	}
	select {
	case <-l.js.PublishAsyncComplete():
		l.printRate(start)
	case <-time.After(patience):
		log.Fatalf("%d publishes have no acknowledgement after %v", l.js.PublishAsyncPending(), patience)
	}
}

func (l load) publishOne() {
	payload := bytes.Repeat([]byte("x"), l.size)
	times := make([]time.Duration, l.count)
	for i := range times {
		start := time.Now()
		_, err := l.js.Publish(context.Background(), l.subject, payload)
		check(err)
		times[i] = time.Since(start)
	}
	slices.Sort(times)
	fmt.Printf("%.1f microseconds (median)\n", times[l.count/2].Seconds()*1e6)
}

func (l load) consume() {
	consumer, err := l.openConsumer()
	check(err)
	progress := make(chan int)
	received := 0
	start := time.Now()
	consuming, err := consumer.Consume(func(message jetstream.Msg) {
		if l.ack {
			check(message.Ack())
		}
		if received++; received%batch == 0 || received == l.count {
			progress <- received
		}
	}, jetstream.PullMaxMessages(batch))
	check(err)
	defer consuming.Stop()
	for seen := 0; seen < l.count; {
		select {
		case seen = <-progress:
		case <-time.After(patience):
			log.Fatalf("Received %d of %d messages, then no full batch for %v", seen, l.count, patience)
		}
	}
	check(l.js.Conn().FlushTimeout(patience))
	l.printRate(start)
}

func (l load) openConsumer() (jetstream.Consumer, error) {
	if l.consumer != "" {
		return l.js.Consumer(context.Background(), l.stream, l.consumer)
	}
	config := jetstream.ConsumerConfig{AckPolicy: jetstream.AckNonePolicy}
	if l.ack {
		config = jetstream.ConsumerConfig{AckPolicy: jetstream.AckExplicitPolicy, MaxAckPending: 20_000}
	}
	config.Durable = fmt.Sprint("goload-", time.Now().UnixNano())
	return l.js.CreateConsumer(context.Background(), l.stream, config)
}

func (l load) printRate(start time.Time) {
	fmt.Printf("%.0f messages/s\n", float64(l.count)/time.Since(start).Seconds())
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
