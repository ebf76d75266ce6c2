/// The state that all connections of one listener share.
struct KafkaBroker: Sendable {
  let log: any KafkaLog
  let appender: BatchAppender
  let groups: GroupCoordinator

  init(log: any KafkaLog) {
    self.log = log
    appender = BatchAppender(log: log)
    let start = SuspendingClock.now
    groups = GroupCoordinator(reserved: log.groups) { start.duration(to: .now) }
  }
}
