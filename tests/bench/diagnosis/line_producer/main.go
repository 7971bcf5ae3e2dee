// For bscope check --producer: franz-go with its defaults.
package main

import (
	"bufio"
	"context"
	"fmt"
	"log"
	"os"

	"github.com/twmb/franz-go/pkg/kgo"
)

func report(record *kgo.Record, err error) {
	if err == nil {
		fmt.Println("ok", string(record.Value))
	} else {
		fmt.Println("failed", string(record.Value))
	}
}

func main() {
	client, err := kgo.NewClient(kgo.SeedBrokers(os.Getenv("BROKERSCOPE_BOOTSTRAP")), kgo.DefaultProduceTopic(os.Getenv("BROKERSCOPE_TOPIC")))
	if err != nil {
		log.Fatal(err)
	}
	for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
		client.Produce(context.Background(), kgo.StringRecord(lines.Text()), report)
	}
	if err := client.Flush(context.Background()); err != nil {
		log.Fatal(err)
	}
}
