// Takes one message of a group with the unmodified Go client: take PORT STATION GROUP ACTION, as npm/take.mjs.
package main

import (
	"encoding/json"
	"fmt"
	"os"
	"time"

	"github.com/nats-io/nats.go"
)

func must(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}

func main() {
	stream, group, action := os.Args[2]+"$1", os.Args[3], os.Args[4]
	connection, err := nats.Connect("nats://root:memphis@127.0.0.1:"+os.Args[1], nats.Timeout(time.Minute))
	must(err)
	js, err := connection.JetStream(nats.MaxWait(time.Minute))
	must(err)
	if action == "join" {
		_, err = js.AddConsumer(stream, &nats.ConsumerConfig{Durable: group, AckPolicy: nats.AckExplicitPolicy, AckWait: 4 * time.Second})
		must(err)
		return
	}
	subscription, err := js.PullSubscribe("", group, nats.Bind(stream, group))
	must(err)
	messages, err := subscription.Fetch(1, nats.MaxWait(2*time.Minute))
	must(err)
	var body struct{ ID string }
	must(json.Unmarshal(messages[0].Data, &body))
	fmt.Println(body.ID)
	switch action {
	case "ack":
		must(messages[0].AckSync())
	case "reject":
		must(messages[0].Term())
	}
	must(connection.Flush())
}
