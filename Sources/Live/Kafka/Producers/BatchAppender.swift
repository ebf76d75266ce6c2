/// Appends batches to the log one after another, and those of idempotent producers only once.
actor BatchAppender {
  private struct WindowKey: Hashable {
    let producer: Int
    let topic: String
    let partition: Int
  }

  private static let maxWindows: Int = 4_096

  private let log: any KafkaLog
  private var windows: [WindowKey: (window: ProducerWindow, lastUsed: ContinuousClock.Instant)] = [:]
  /// The append that the log did not answer. No other starts until its outcome is known, because an equal record would be
  /// mistaken for it.
  private var unresolved: (progress: BatchProgress, check: @Sendable () async -> KafkaAppend)?
  private var isAppending: Bool = false
  private var waiting: [CheckedContinuation<Void, Never>] = []

  init(log: any KafkaLog) { self.log = log }

  /// Stores what earlier tries of the batch have not, and returns its base offset.
  func append(_ batch: RecordBatch, to topic: String, partition: Int) async throws(KafkaError) -> Int {
    // Actors are reentrant: without this queue, a retry could run while the first try waits for the log.
    if isAppending { await withCheckedContinuation { waiting.append($0) } }
    isAppending = true
    defer { if waiting.isEmpty { isAppending = false } else { waiting.removeFirst().resume() } }

    let progress = try progress(of: batch, topic: topic, partition: partition)
    if !progress.isComplete, let earlier = unresolved.take() {
      note(await earlier.check(), in: earlier.progress)
      guard unresolved == nil else { throw .requestTimedOut }
    }
    for record in batch.records.dropFirst(progress.storedCount) {
      let outcome = await log.append(record, to: topic, partition: partition)
      note(outcome, in: progress)
      guard case .stored = outcome else { throw .requestTimedOut }
    }
    return progress.baseOffset
  }

  private func note(_ outcome: KafkaAppend, in progress: BatchProgress) {
    switch outcome {
    case .stored(let partition, let offset): progress.noteStored(partition: partition, offset: offset)
    case .notStored: break
    case .unknown(let check): unresolved = (progress, check)
    }
  }

  private func progress(of batch: RecordBatch, topic: String, partition: Int) throws(KafkaError)
    -> BatchProgress
  {
    let new = BatchProgress(recordCount: batch.records.count, partition: partition)
    guard let stamp = batch.producer else { return new }
    let key = WindowKey(producer: stamp.id, topic: topic, partition: partition)
    var window = windows[key]?.window ?? ProducerWindow()
    let progress = try window.admit(stamp, new: new)
    windows[key] = (window, .now)
    if windows.count > Self.maxWindows,
      let oldest = windows.min(by: { $0.value.lastUsed < $1.value.lastUsed })
    {
      windows[oldest.key] = nil
    }
    return progress
  }
}
