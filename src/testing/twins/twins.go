// Applications on nats.go that do the same seeded work on two streams, and report what they see of each.
// Each line of the standard input is a command, and gets one line of JSON.
package main

import (
	"bufio"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/nats-io/nats.go"
	"github.com/nats-io/nats.go/jetstream"
	"github.com/nats-io/nuid"
)

type scene struct {
	Seed uint64
	// "stream", "bucket" or "objects"
	Kind    string
	Names   [2]string
	Streams [2]string
	// The consumers that have an application. "ordered" is created by its own.
	Workers []string
	HasIDs  bool
}

// What the applications of one stream have seen.
type sight struct {
	Responses []string
	// By consumer, each message when it first came.
	Deliveries map[string][]string
	// Messages that came again, although they and all before them were acknowledged.
	Repeats     []string
	Republished []string
	Watched     map[string]string
	Contents    []string
	Unfinished  map[string]uint64
}

type twin struct {
	name, stream string
	config       jetstream.StreamConfig
	bucket       jetstream.KeyValue
	objects      jetstream.ObjectStore
	// By subject or key, from the responses.
	revisions map[string]uint64
	lock      sync.Mutex
	seen      sight
}

const shortLife = 3 * time.Second

var (
	connection *nats.Conn
	js         jetstream.JetStream
	// Until then, the consumer "slow" leaves its third message unacknowledged.
	isReleased atomic.Bool
	background = context.Background()
)

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func (t *twin) change(act func()) {
	t.lock.Lock()
	defer t.lock.Unlock()
	act()
}

func (t *twin) home() (stream string) {
	t.change(func() { stream = t.stream })
	return stream
}

// Repeats a request for as long as the stream is unavailable. A refusal that concerns the request itself is a response.
func insist(request func(context.Context) (any, error)) string {
	refusals := []jetstream.ErrorCode{10037, 10071, 10077, 10109, 10164}
	for deadline := time.Now().Add(3 * time.Minute); ; time.Sleep(50 * time.Millisecond) {
		limited, cancel := context.WithTimeout(background, 5*time.Second)
		value, err := request(limited)
		cancel()
		if err == nil {
			return fmt.Sprint(value)
		}
		if refusal, is := errors.AsType[*jetstream.APIError](err); is && slices.Contains(refusals, refusal.ErrorCode) {
			return "refused"
		}
		if time.Now().After(deadline) {
			panic(err)
		}
	}
}

type step func(context.Context, *twin) (any, error)

func (t *twin) publish(limited context.Context, topic, body string, header nats.Header) (any, error) {
	message := &nats.Msg{Subject: t.name + "." + topic, Data: []byte(body), Header: header}
	if t.config.NoAck {
		return "sent", errors.Join(connection.PublishMsg(message), connection.Flush())
	}
	ack, err := js.PublishMsg(limited, message)
	if err != nil {
		return nil, err
	}
	t.revisions[topic] = max(t.revisions[topic], ack.Sequence)
	return []any{ack.Sequence, ack.Duplicate, ack.Value}, nil
}

func (t *twin) publishBatch(limited context.Context, body string) (any, error) {
	id, reply := nuid.Next(), &nats.Msg{}
	for at := 1; at <= 3; at++ {
		header := nats.Header{"Nats-Batch-Id": {id}, "Nats-Batch-Sequence": {fmt.Sprint(at)}}
		if at == 3 {
			header.Set("Nats-Batch-Commit", "1")
		}
		var err error
		reply, err = connection.RequestMsgWithContext(limited, &nats.Msg{Subject: t.name + ".c", Data: []byte(body), Header: header})
		if err != nil || strings.Contains(string(reply.Data), `"error"`) {
			return nil, errors.New("the batch was not stored")
		}
	}
	var ack jetstream.PubAck
	err := json.Unmarshal(reply.Data, &ack)
	return ack.Sequence, err
}

type work struct {
	scene
	random *rand.Rand
	twins  [2]*twin
	count  int
	// The IDs that may be repeated.
	ids []string
	// Whether the first twin forgets IDs when it is copied, as its plan has said.
	forgetsIDs bool
}

func (w *work) do(next step) {
	for _, t := range w.twins {
		response := insist(func(limited context.Context) (any, error) { return next(limited, t) })
		t.change(func() { t.seen.Responses = append(t.seen.Responses, response) })
	}
}

func (w *work) next() step {
	w.count++
	body, topic, choice := fmt.Sprint("body ", w.count), string(rune('a'+w.random.IntN(3))), w.random.IntN(10)
	switch w.Kind {
	case "bucket":
		return keyStep(choice, topic, []byte(body))
	case "objects":
		return objectStep(choice, topic, []byte(strings.Repeat(body, 1+w.random.IntN(30_000))))
	}
	config, header := w.twins[0].config, nats.Header{"Tag": {"one", "two"}}
	switch {
	case config.AllowMsgCounter:
		body, header = "", nats.Header{"Nats-Incr": {fmt.Sprintf("+%d", choice)}}
	case choice == 0 && config.AllowAtomicPublish:
		return func(limited context.Context, t *twin) (any, error) { return t.publishBatch(limited, body) }
	case choice == 1 && config.AllowRollup:
		topic = "c"
		header.Set("Nats-Rollup", "sub")
	case choice == 2 && config.AllowMsgTTL:
		header.Set("Nats-TTL", "1h")
	case choice == 3 && len(w.ids) > 0 && !w.forgetsIDs:
		header.Set("Nats-Msg-Id", w.ids[w.random.IntN(len(w.ids))])
	// Under any other retention, the last sequence of a subject goes with its acknowledgement.
	case choice < 6 && !config.NoAck && (config.Retention == jetstream.LimitsPolicy || topic == "c"):
		return func(limited context.Context, t *twin) (any, error) {
			expected := fmt.Sprint(t.revisions[topic] + uint64(choice%2))
			return t.publish(limited, topic, body, nats.Header{"Nats-Expected-Last-Subject-Sequence": {expected}})
		}
	case w.HasIDs:
		header.Set("Nats-Msg-Id", body)
		// As after a restart, a stream knows the IDs only of the messages that it holds.
		if topic == "a" && config.MaxMsgsPerSubject < 1 {
			w.ids = append(w.ids, body)
		}
	}
	return func(limited context.Context, t *twin) (any, error) {
		return t.publish(limited, topic, body, maps.Clone(header))
	}
}

func keyStep(choice int, key string, value []byte) step {
	return func(limited context.Context, t *twin) (any, error) {
		var revision uint64
		var err error
		switch choice {
		case 0, 1:
			return "deleted", t.bucket.Delete(limited, key)
		case 2:
			return "purged", t.bucket.Purge(limited, key)
		case 3, 4:
			var options []jetstream.KVCreateOpt
			if t.config.AllowMsgTTL {
				options = append(options, jetstream.KeyTTL(time.Hour))
			}
			revision, err = t.bucket.Create(limited, key, value, options...)
		case 5, 6, 7:
			revision, err = t.bucket.Update(limited, key, value, t.revisions[key])
		default:
			revision, err = t.bucket.Put(limited, key, value)
		}
		t.revisions[key] = max(t.revisions[key], revision)
		return revision, err
	}
}

func objectStep(choice int, name string, data []byte) step {
	return func(limited context.Context, t *twin) (any, error) {
		if choice == 0 {
			if err := t.objects.Delete(limited, name); !errors.Is(err, jetstream.ErrObjectNotFound) {
				return "deleted", err
			}
			return "deleted", nil
		}
		info, err := t.objects.PutBytes(limited, name, data)
		if err != nil {
			return nil, err
		}
		return info.Digest, nil
	}
}

// Leaves what the servers have to expire or to fire by themselves, during the copy or after it.
func (w *work) setTimers() {
	config, at := w.twins[0].config, time.Now().Add(shortLife).UTC().Format(time.RFC3339)
	w.do(func(limited context.Context, t *twin) (any, error) {
		switch {
		case config.AllowMsgSchedules:
			return t.publish(limited, "timer", "", nats.Header{"Nats-Schedule": {"@at " + at}, "Nats-Schedule-Target": {t.name + ".fired"}})
		case config.AllowMsgTTL && t.bucket != nil:
			return t.bucket.Create(limited, "timer", []byte("soon gone"), jetstream.KeyTTL(shortLife))
		case config.AllowMsgTTL:
			return t.publish(limited, "timer", "soon gone", nats.Header{"Nats-TTL": {shortLife.String()}})
		}
		return nil, nil
	})
	// A server leaves no marker for a message that expires while it is only in a backup.
	if config.SubjectDeleteMarkerTTL > 0 {
		w.awaitTimers()
	}
}

func (w *work) awaitTimers() {
	for _, t := range w.twins {
		insist(func(limited context.Context) (any, error) {
			contents, err := t.contents(limited)
			isPending := func(one string) bool { return strings.Contains(one, "soon gone") || strings.Contains(one, "@at") }
			if slices.ContainsFunc(contents, isPending) {
				return nil, errors.New("a message has not expired, or a schedule has not fired")
			}
			return nil, err
		})
	}
}

func (t *twin) handler(name string, policy jetstream.AckPolicy) jetstream.MessageHandler {
	isAcked := map[uint64]bool{}
	var held uint64
	return func(message jetstream.Msg) {
		seq := must(message.Metadata()).Sequence.Stream
		t.change(func() {
			wasAcked, isKnown := isAcked[seq]
			if !isKnown {
				isAcked[seq] = false
				t.seen.Deliveries[name] = append(t.seen.Deliveries[name], fmt.Sprintln(seq, message.Subject(), string(message.Data())))
			}
			for earlier, is := range isAcked {
				wasAcked = wasAcked && (is || earlier > seq)
			}
			// What the consumer "slow" has acknowledged lies above its ack floor while it is copied.
			if wasAcked && (held == 0 || seq < held) {
				t.seen.Repeats = append(t.seen.Repeats, fmt.Sprintln(name, seq))
			}
			if name == "slow" && held == 0 && len(isAcked) == 3 {
				held = seq
			}
		})
		if seq == held && !isReleased.Load() {
			return
		}
		limited, cancel := context.WithTimeout(background, 5*time.Second)
		defer cancel()
		if policy == jetstream.AckNonePolicy || message.DoubleAck(limited) == nil {
			t.change(func() { isAcked[seq] = true })
		}
	}
}

// Consumes, and starts again if the library gives up or the stream has another name.
func (t *twin) consume(name string) {
	var handle jetstream.MessageHandler
	var last atomic.Uint64
	var pulled jetstream.Consumer
	start := func(stream string) (jetstream.ConsumeContext, error) {
		options := []jetstream.PullConsumeOpt{jetstream.PullMaxMessages(5), jetstream.PullExpiry(2 * time.Second)}
		var err error
		if name == "ordered" {
			config := jetstream.OrderedConsumerConfig{DeliverPolicy: jetstream.DeliverByStartSequencePolicy, OptStartSeq: last.Load() + 1}
			pulled, err = js.OrderedConsumer(background, stream, config)
		} else if pulled == nil || pulled.CachedInfo().Stream != stream {
			pulled, err = js.Consumer(background, stream, name)
		}
		if errors.Is(err, jetstream.ErrNotPullConsumer) {
			pushed, err := js.PushConsumer(background, stream, name)
			if err != nil {
				return nil, err
			}
			if handle == nil {
				handle = t.handler(name, pushed.CachedInfo().Config.AckPolicy)
			}
			return pushed.Consume(handle)
		}
		if err != nil {
			return nil, err
		}
		config := pulled.CachedInfo().Config
		if handle == nil {
			handle = t.handler(name, config.AckPolicy)
		}
		if len(config.PriorityGroups) > 0 {
			options = append(options, jetstream.PullPriorityGroup(config.PriorityGroups[0]))
		}
		return pulled.Consume(func(message jetstream.Msg) {
			last.Store(must(message.Metadata()).Sequence.Stream)
			handle(message)
		}, options...)
	}
	for ; ; time.Sleep(200 * time.Millisecond) {
		stream := t.home()
		running, err := start(stream)
		for isOn := err == nil; isOn; {
			select {
			case <-running.Closed():
				isOn = false
			case <-time.After(200 * time.Millisecond):
				// A push consumer keeps its subject, and what is on its way without an acknowledgement would be lost.
				if t.home() != stream && pulled != nil {
					running.Stop()
				}
			}
		}
	}
}

func (t *twin) watch() {
	for ; ; time.Sleep(200 * time.Millisecond) {
		watcher, err := t.bucket.WatchAll(background)
		if err != nil {
			continue
		}
		for entry := range watcher.Updates() {
			if entry != nil {
				t.change(func() {
					t.seen.Watched[entry.Key()] = fmt.Sprintln(entry.Revision(), entry.Operation(), string(entry.Value()))
				})
			}
		}
	}
}

func (t *twin) contents(limited context.Context) (all []string, err error) {
	if t.objects != nil {
		objects, err := t.objects.List(limited)
		for _, object := range objects {
			// This checks the digest.
			data, failure := t.objects.GetBytes(limited, object.Name)
			all, err = append(all, fmt.Sprintln(object.Name, object.Digest, len(data))), cmp.Or(err, failure)
		}
		return slices.Sorted(slices.Values(all)), err
	}
	stream, err := js.Stream(limited, t.home())
	for seq := uint64(1); err == nil; {
		var one *jetstream.RawStreamMsg
		if one, err = stream.GetMsg(limited, seq, jetstream.WithGetMsgSubject(">")); err == nil {
			seq = one.Sequence + 1
			var meaning []string
			for _, name := range []string{"Tag", "KV-Operation", "Nats-Msg-Id", "Nats-TTL", "Nats-Marker-Reason", "Nats-Schedule"} {
				meaning = append(meaning, one.Header.Values(name)...)
			}
			all = append(all, fmt.Sprintln(one.Sequence, one.Subject, meaning, string(one.Data)))
		}
	}
	if errors.Is(err, jetstream.ErrMsgNotFound) {
		return all, nil
	}
	return nil, err
}

func (t *twin) look() (seen json.RawMessage) {
	var contents []string
	unfinished := map[string]uint64{}
	insist(func(limited context.Context) (_ any, err error) {
		if contents, err = t.contents(limited); err != nil {
			return nil, err
		}
		stream, err := js.Stream(limited, t.home())
		if err != nil {
			return nil, err
		}
		consumers := stream.ListConsumers(limited)
		for info := range consumers.Info() {
			if info.Config.Description != "" {
				unfinished[info.Name] = info.NumPending + uint64(info.NumAckPending)
			}
		}
		return nil, consumers.Err()
	})
	t.change(func() {
		t.seen.Contents, t.seen.Unfinished = contents, unfinished
		seen = []byte(strings.NewReplacer(t.name+"_NEW", "TWIN", t.name, "TWIN").Replace(string(must(json.Marshal(t.seen)))))
	})
	return seen
}

func (w *work) open(at int) *twin {
	t := &twin{name: w.Names[at], stream: w.Streams[at], revisions: map[string]uint64{}}
	t.seen.Deliveries, t.seen.Watched = map[string][]string{}, map[string]string{}
	t.config = must(js.Stream(background, t.stream)).CachedInfo().Config
	switch w.Kind {
	case "bucket":
		t.bucket = must(js.KeyValue(background, t.name))
		go t.watch()
	case "objects":
		t.objects = must(js.ObjectStore(background, t.name))
	}
	must(connection.Subscribe("copy."+t.name+".>", func(one *nats.Msg) {
		t.change(func() {
			t.seen.Republished = append(t.seen.Republished, fmt.Sprintln(one.Subject, one.Header.Get("Nats-Stream"), one.Header.Get("Nats-Sequence")))
		})
	}))
	return t
}

func main() {
	connection = must(nats.Connect(os.Args[1], nats.UserInfo(os.Getenv("WORKER_USER"), os.Getenv("WORKER_PASSWORD")), nats.ErrorHandler(func(*nats.Conn, *nats.Subscription, error) {})))
	js = must(jetstream.New(connection))
	w := &work{}
	must(0, json.Unmarshal([]byte(os.Args[2]), &w.scene))
	w.random = rand.New(rand.NewPCG(w.Seed, 0))
	w.twins = [2]*twin{w.open(0), w.open(1)}
	var isBusy atomic.Bool
	var busy sync.WaitGroup
	for input := bufio.NewScanner(os.Stdin); input.Scan(); {
		command, argument, _ := strings.Cut(input.Text(), " ")
		var response any
		switch command {
		case "work":
			for range 40 {
				w.do(w.next())
			}
		case "consume":
			for _, name := range w.Workers {
				go w.twins[0].consume(name)
				go w.twins[1].consume(name)
			}
		case "timers":
			w.setTimers()
		case "forget":
			w.forgetsIDs = true
		case "begin":
			isBusy.Store(true)
			busy.Go(func() {
				for ; isBusy.Load(); time.Sleep(100 * time.Millisecond) {
					w.do(w.next())
				}
			})
		case "end":
			isBusy.Store(false)
			busy.Wait()
			w.twins[0].change(func() { w.twins[0].stream = argument })
			w.awaitTimers()
			if w.forgetsIDs {
				w.ids, w.forgetsIDs = nil, false
			}
			isReleased.Store(true)
		case "look":
			response = []any{w.twins[0].look(), w.twins[1].look()}
		}
		fmt.Println(string(must(json.Marshal(response))))
	}
}
