"""Uses the live shop's log through python3-kafka, and prints what it saw. LiveShopTests runs it."""

import sys
import time

from kafka import KafkaAdminClient, KafkaConsumer, KafkaProducer, TopicPartition
from kafka.errors import KafkaError
from kafka.protocol.admin import CreateTopicsRequest
from kafka.structs import OffsetAndMetadata

server = sys.argv[1]
partition = TopicPartition("returns", 2)
# Detecting the version has a short timeout, which a busy machine can exceed.
options = {"bootstrap_servers": server, "api_version_auto_timeout_ms": 60_000}


def refusal(action):
    try:
        action()
    except KafkaError as error:
        return type(error).__name__
    return None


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
    {p.topic: o.offset for p, o in offsets.items() if o.offset > 0},
)

member = KafkaConsumer("orders", group_id="mine", **options)
print("join", refusal(lambda: member.poll(60_000)))
print("commit", refusal(lambda: consumer.commit({partition: OffsetAndMetadata(1, "")})))
print(
    "create",
    refusal(
        lambda: admin._send_request_to_controller(
            CreateTopicsRequest[0]([("new", 1, 1, [], [])], 1000)
        )
    ),
)
compressing = KafkaProducer(compression_type="gzip", **options)
print("gzip", refusal(lambda: compressing.send("orders", b"a" * 1000).get(60)) and "failed")
