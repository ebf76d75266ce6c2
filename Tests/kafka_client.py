"""Uses the live shop's log through a Kafka client, and prints what it saw. LiveShopTests runs it.

Usage: kafka_client.py SERVER inspect|kafka-python|confluent-kafka
"""

import sys
import threading
import time
import uuid

from kafka import KafkaAdminClient, KafkaConsumer, KafkaProducer, TopicPartition, __version__
from kafka.errors import KafkaError

server, mode = sys.argv[1:]
# Several copies of this script share a topic, so each marks its records with its group's name.
group = str(uuid.uuid4())
options = {"bootstrap_servers": server}
if __version__.startswith("2.0"):
    # Detecting the broker's version has a short timeout, which a busy machine can exceed.
    options["api_version_auto_timeout_ms"] = 60_000


class KafkaPython:
    codec = "gzip"

    def produce(self, value, codec):
        producer = KafkaProducer(compression_type=codec, **options)
        for future in [producer.send("orders", value, partition=number) for number in range(4)]:
            future.get(60)
        producer.close()

    def consumer(self):
        return KafkaConsumer(group_id=group, auto_offset_reset="earliest", **options)

    def poll(self, consumer):
        return [record.value for batch in consumer.poll(200).values() for record in batch]

    def commit(self, consumer):
        consumer.commit()


class ConfluentKafka:
    codec = "snappy"

    def __init__(self):
        import confluent_kafka

        self.library = confluent_kafka

    def produce(self, value, codec):
        settings = {"compression.type": codec, "enable.idempotence": True} if codec else {}
        producer = self.library.Producer({"bootstrap.servers": server, **settings})
        for number in range(4):
            producer.produce("orders", value, partition=number)
        producer.flush(60)

    def consumer(self):
        return self.library.Consumer(
            {"bootstrap.servers": server, "group.id": group, "auto.offset.reset": "earliest"}
        )

    def poll(self, consumer):
        return [record.value() for record in consumer.consume(100, 0.2)]

    def commit(self, consumer):
        positions = consumer.position(consumer.assignment())
        consumer.commit(offsets=positions, asynchronous=False)


class Member(threading.Thread):
    """A consumer on its own thread, because a poll can block until all members have joined."""

    def __init__(self, client):
        super().__init__(daemon=True)
        self.client = client
        self.words, self.partitions, self.is_stopping = [], [], False
        self.start()

    def run(self):
        consumer = self.client.consumer()
        consumer.subscribe(["orders"])
        while not self.is_stopping:
            values = [value.decode() for value in self.client.poll(consumer)]
            self.words += [value.split()[1] for value in values if value.startswith(group)]
            self.partitions = sorted(each.partition for each in consumer.assignment())
        self.client.commit(consumer)
        consumer.close()

    def stop(self):
        self.is_stopping = True
        self.join()


def wait_until(condition):
    deadline = time.monotonic() + 60
    while not condition():
        assert time.monotonic() < deadline, "timed out"
        time.sleep(0.05)


def use_group(client):
    def produce(word, codec=None):
        # Clients compress only what becomes smaller.
        client.produce((group + f" {word}" * 100).encode(), codec)

    produce("one")
    first = Member(client)
    wait_until(lambda: len(first.words) >= 4)
    first.stop()
    print("consumed", *first.words)

    produce("two", client.codec)
    second = Member(client)
    wait_until(lambda: len(second.words) >= 4)
    print("resumed", *second.words)

    third = Member(client)
    wait_until(lambda: len(second.partitions) == len(third.partitions) == 2)
    produce("three")
    wait_until(lambda: len(second.words) >= 6 and len(third.words) >= 2)
    print("shared", sorted(second.partitions + third.partitions))
    second.stop()
    produce("four")
    wait_until(lambda: third.words.count("four") >= 4)
    third.stop()
    print("took over", *third.words)


def refusal(action):
    try:
        action()
    except KafkaError as error:
        return type(error).__name__
    return None


def inspect():
    """Looks at a service's group from outside. It needs Debian's python3-kafka."""
    from kafka.protocol.admin import CreateTopicsRequest
    from kafka.structs import OffsetAndMetadata

    partition = TopicPartition("returns", 2)
    consumer = KafkaConsumer(group_id="payments", enable_auto_commit=False, **options)
    print("topics", sorted(consumer.topics()))

    producer = KafkaProducer(**options)
    sent = [producer.send("returns", text.encode(), partition=2) for text in ["one", "two", "셋"]]
    print("produced", [future.get(60).offset for future in sent])

    consumer.assign([partition])
    consumer.seek(partition, 1)
    records = [next(consumer), next(consumer)]
    print("consumed", [(record.offset, record.key, record.value.decode()) for record in records])

    while consumer.committed(partition) != 3:
        time.sleep(0.2)
        consumer.unsubscribe()
    admin = KafkaAdminClient(**options)
    offsets = admin.list_consumer_group_offsets("payments")
    print(
        "committed",
        consumer.committed(partition),
        {p.topic: o.offset for p, o in offsets.items() if p == partition},
    )

    member = KafkaConsumer("orders", group_id="payments", **options)
    print("join", refusal(lambda: member.poll(60_000)))
    consumer.commit({partition: OffsetAndMetadata(1, "")})
    print("after a commit", admin.list_consumer_group_offsets("payments")[partition].offset)
    mine = KafkaConsumer("returns", group_id="mine", client_id="me", **options)
    while not mine.assignment():
        mine.poll(100)
    [described] = admin.describe_consumer_groups(["mine"])
    print("described", described.state, [each.client_id for each in described.members])
    print("listed", ("mine", "consumer") in admin.list_consumer_groups())
    print(
        "create",
        refusal(
            lambda: admin._send_request_to_controller(
                CreateTopicsRequest[0]([("new", 1, 1, [], [])], 1000)
            )
        ),
    )


if mode == "inspect":
    inspect()
else:
    use_group({"kafka-python": KafkaPython, "confluent-kafka": ConfluentKafka}[mode]())
