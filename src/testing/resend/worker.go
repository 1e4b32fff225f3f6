// An application on nats.go for the checks of sending again. It rejects the bodies that begin with "bad" until a line
// arrives on its standard input, prints each message that it accepts and each error, and ends with its input.
package main

import (
	"bufio"
	"context"
	"fmt"
	"os"
	"strings"
	"sync/atomic"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
)

var isMended atomic.Bool

func accepts(body []byte, reply string) bool {
	if strings.HasPrefix(string(body), "bad") && !isMended.Load() {
		return false
	}
	fmt.Printf("done %s %s\n", body, reply)
	return true
}

func handle(message jetstream.Msg) {
	if accepts(message.Data(), message.Reply()) {
		report(message.Ack())
	} else {
		report(message.Nak())
	}
}

func handleLegacy(message *nats.Msg) {
	if accepts(message.Data, message.Reply) {
		report(message.Ack())
	} else {
		report(message.Nak())
	}
}

func report(err error) {
	if err != nil {
		fmt.Printf("error %v\n", err)
	}
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func work(connection *nats.Conn, stream, name, style string) {
	js, legacy := must(jetstream.New(connection)), must(connection.JetStream())
	onError := jetstream.ConsumeErrHandler(func(_ jetstream.ConsumeContext, err error) { report(err) })
	pulled := func() jetstream.Consumer { return must(js.Consumer(context.Background(), stream, name)) }
	expiry := jetstream.PullExpiry(5 * time.Second)
	switch style {
	case "consume":
		must(pulled().Consume(handle, onError, expiry))
	case "consume singly":
		must(pulled().Consume(handle, onError, jetstream.PullMaxMessages(1)))
	case "iterate":
		for messages := must(pulled().Messages(expiry)); ; {
			handle(must(messages.Next()))
		}
	case "push", "push to a group":
		must(must(js.PushConsumer(context.Background(), stream, name)).Consume(handle, onError))
	case "legacy push":
		must(legacy.Subscribe(stream+".a", handleLegacy, nats.Bind(stream, name), nats.ManualAck()))
	case "next":
		for consumer := pulled(); ; {
			if message, err := consumer.Next(jetstream.FetchMaxWait(time.Second)); err == nil {
				handle(message)
			}
		}
	case "fetch":
		for consumer := pulled(); ; {
			for message := range must(consumer.Fetch(10, jetstream.FetchMaxWait(time.Second))).Messages() {
				handle(message)
			}
		}
	case "legacy fetch":
		for subscription := must(legacy.PullSubscribe(stream+".a", name, nats.Bind(stream, name))); ; {
			messages, _ := subscription.Fetch(10, nats.MaxWait(time.Second))
			for _, message := range messages {
				handleLegacy(message)
			}
		}
	default:
		panic(style)
	}
}

func main() {
	onError := nats.ErrorHandler(func(_ *nats.Conn, _ *nats.Subscription, err error) { report(err) })
	login := nats.UserInfo(os.Getenv("WORKER_USER"), os.Getenv("WORKER_PASSWORD"))
	go work(must(nats.Connect(os.Args[1], login, onError)), os.Args[2], os.Args[3], os.Args[4])
	for input := bufio.NewScanner(os.Stdin); input.Scan(); {
		isMended.Store(true)
		fmt.Println("mended")
	}
}
