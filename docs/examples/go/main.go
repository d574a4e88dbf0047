// A warehouse publishes the events of a parcel, and the group "tracking" reports them.
package main

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

const (
	station = "example-shipments"

	// Partition 1 of a station is this JetStream stream.
	stream  = station + "$1"
	subject = stream + ".final"
)

type event struct {
	Parcel string `json:"parcel"`
	Status string `json:"status"`
}

func main() {
	if err := run(); err != nil {
		log.Fatal(err)
	}
}

func run() error {
	ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
	defer cancel()

	url := cmp.Or(os.Getenv("STATIONMASTER_NATS_URL"), "nats://root:memphis@127.0.0.1:6666")
	nc, err := nats.Connect(url, nats.Timeout(30*time.Second))
	if err != nil {
		return fmt.Errorf("connect: %w", err)
	}
	defer nc.Close()
	js, err := jetstream.New(nc)
	if err != nil {
		return err
	}

	if err := createStation(ctx, nc); err != nil {
		return fmt.Errorf("create station %s: %w", station, err)
	}
	events := []event{{"P-1", "packed"}, {"P-1", "shipped"}, {"P-1", "delivered"}}
	for _, e := range events {
		if err := publish(ctx, js, e); err != nil {
			return fmt.Errorf("publish: %w", err)
		}
	}
	if err := track(ctx, js, len(events)); err != nil {
		return fmt.Errorf("consume: %w", err)
	}
	return nil
}

// createStation does what "stationmaster station create" does, with the request of the Memphis SDKs.
// The reply is empty if the station was created or already exists.
func createStation(ctx context.Context, nc *nats.Conn) error {
	user := cmp.Or(os.Getenv("STATIONMASTER_USER"), "root")
	request := fmt.Appendf(nil, `{"name": %q, "username": %q, "partitions_number": 1,
		"dls_configuration": {"poison": true, "schemaverse": true}}`, station, user)
	reply, err := nc.RequestWithContext(ctx, "$memphis_station_creations", request)
	if err == nil && len(reply.Data) > 0 {
		return fmt.Errorf("%s", reply.Data)
	}
	return err
}

// publish returns once the broker has stored the event.
func publish(ctx context.Context, js jetstream.JetStream, e event) error {
	payload, err := json.Marshal(e)
	if err != nil {
		return err
	}
	if _, err := js.Publish(ctx, subject, payload); err != nil {
		return err
	}
	fmt.Println("published", e.Parcel, e.Status)
	return nil
}

func track(ctx context.Context, js jetstream.JetStream, count int) error {
	// A durable consumer is a consumer group. A message that fails in all five deliveries becomes a dead letter.
	consumer, err := js.CreateOrUpdateConsumer(ctx, stream, jetstream.ConsumerConfig{
		Durable:    "tracking",
		AckPolicy:  jetstream.AckExplicitPolicy,
		MaxDeliver: 5,
	})
	if err != nil {
		return err
	}
	// A service would call consumer.Consume(handler) and run until it is stopped.
	for range count {
		message, err := consumer.Next(jetstream.FetchContext(ctx))
		if err != nil {
			return err
		}
		var e event
		if err := json.Unmarshal(message.Data(), &e); err != nil {
			return err
		}
		fmt.Printf("parcel %s was %s\n", e.Parcel, e.Status)
		// Acknowledge after the work, so that the event is redelivered if this process dies.
		if err := message.DoubleAck(ctx); err != nil {
			return err
		}
	}
	return nil
}
