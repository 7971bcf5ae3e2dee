// A consumer of franz-go, sarama or kafka-go, with the library's default timeouts. scene.py describes its argument and
// output; of the commands it obeys close and stall.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"fmt"
	"log"
	"os"
	"sync/atomic"
	"time"

	"github.com/IBM/sarama"
	kafkago "github.com/segmentio/kafka-go"
	"github.com/twmb/franz-go/pkg/kgo"
)

var options struct {
	Client, Bootstrap, Group, Topic, Name, Protocol string
	CommitMs, DelayMs, Poison                       int64
}

var stalledUntilMs atomic.Int64

func milliseconds(count int64) time.Duration { return time.Duration(count) * time.Millisecond }

func handle(partition int, offset int64) {
	fmt.Println(partition, offset)
	time.Sleep(milliseconds(options.DelayMs))
	for (partition == 0 && offset == options.Poison) || time.Now().UnixMilli() < stalledUntilMs.Load() {
		time.Sleep(time.Second)
	}
}

func runFranz(running context.Context) error {
	settings := []kgo.Opt{kgo.SeedBrokers(options.Bootstrap), kgo.ConsumerGroup(options.Group),
		kgo.ConsumeTopics(options.Topic), kgo.ClientID(options.Name)}
	if options.Protocol == "consumer" {
		settings = append(settings, kgo.ServerSideBalancer())
	}
	client, err := kgo.NewClient(settings...)
	if err != nil {
		return err
	}
	defer client.Close()
	for running.Err() == nil {
		client.PollRecords(running, 10).EachRecord(func(record *kgo.Record) { handle(int(record.Partition), record.Offset) })
	}
	return client.CommitUncommittedOffsets(context.Background())
}

type saramaHandler struct{}

func (saramaHandler) Setup(sarama.ConsumerGroupSession) error   { return nil }
func (saramaHandler) Cleanup(sarama.ConsumerGroupSession) error { return nil }
func (saramaHandler) ConsumeClaim(session sarama.ConsumerGroupSession, claim sarama.ConsumerGroupClaim) error {
	for record := range claim.Messages() {
		handle(int(record.Partition), record.Offset)
		session.MarkMessage(record, "")
	}
	return nil
}

func runSarama(running context.Context) error {
	settings := sarama.NewConfig()
	settings.ClientID = options.Name
	settings.Consumer.Offsets.Initial = sarama.OffsetOldest
	group, err := sarama.NewConsumerGroup([]string{options.Bootstrap}, options.Group, settings)
	if err != nil {
		return err
	}
	for running.Err() == nil {
		if err := group.Consume(running, []string{options.Topic}, saramaHandler{}); err != nil {
			log.Print(err)
			time.Sleep(time.Second)
		}
	}
	return group.Close()
}

func runKafkaGo(running context.Context) error {
	reader := kafkago.NewReader(kafkago.ReaderConfig{Brokers: []string{options.Bootstrap}, GroupID: options.Group,
		Topic: options.Topic, CommitInterval: milliseconds(options.CommitMs), MaxWait: time.Second})
	for running.Err() == nil {
		record, err := reader.FetchMessage(running)
		if err == nil {
			handle(record.Partition, record.Offset)
			err = reader.CommitMessages(context.Background(), record)
		}
		if err != nil {
			log.Print(err)
		}
	}
	return reader.Close()
}

func obeyCommands(stop context.CancelFunc) {
	defer stop()
	for lines := bufio.NewScanner(os.Stdin); lines.Scan() && lines.Text() != "close"; {
		var stallMs int64
		if _, err := fmt.Sscanf(lines.Text(), "stall %d", &stallMs); err == nil {
			stalledUntilMs.Store(time.Now().UnixMilli() + stallMs)
		}
	}
}

func main() {
	if err := json.Unmarshal([]byte(os.Args[1]), &options); err != nil {
		log.Fatal(err)
	}
	running, stop := context.WithCancel(context.Background())
	go obeyCommands(stop)
	clients := map[string]func(context.Context) error{"franz-go": runFranz, "sarama": runSarama, "kafka-go": runKafkaGo}
	if err := clients[options.Client](running); err != nil {
		log.Fatal(err)
	}
}
