/// What an idempotent producer puts on a batch, so that a retry can be recognised.
struct ProducerStamp {
  let id: Int
  let epoch: Int
  /// The number of the batch's first record, among those that the producer sent to this partition in this epoch.
  let sequence: Int
}

/// How much of a batch is in the log, which stores one record at a time. All tries of a batch share one instance.
final class BatchProgress {
  let recordCount: Int
  private let partition: Int
  private(set) var storedCount: Int = 0
  /// The first record's offset, or -1 unless all records follow it in the partition that the client chose.
  private(set) var baseOffset: Int = -1

  init(recordCount: Int, partition: Int) {
    self.recordCount = recordCount
    self.partition = partition
  }

  var isComplete: Bool { storedCount == recordCount }

  func noteStored(partition: Int, offset: Int) {
    if storedCount == 0 { baseOffset = offset }
    if partition != self.partition || offset != baseOffset + storedCount { baseOffset = -1 }
    storedCount += 1
  }
}

/// One producer's latest batches for one partition.
struct ProducerWindow {
  /// A producer has at most this many batches in flight.
  private static let maxBatches: Int = 5

  private var epoch: Int = 0
  private var batches: [(sequence: Int, progress: BatchProgress)] = []

  /// Returns the progress of an earlier try of this batch, or else remembers and returns `new`.
  mutating func admit(_ stamp: ProducerStamp, new: BatchProgress) throws(KafkaError) -> BatchProgress {
    guard stamp.epoch >= epoch else { throw .invalidProducerEpoch }
    guard stamp.epoch == epoch, let last = batches.last else {
      // Clients recover from both errors by starting at 0 again, with a higher epoch or a new id.
      guard stamp.sequence == 0 else {
        throw batches.isEmpty ? .unknownProducerID : .outOfOrderSequenceNumber
      }
      (epoch, batches) = (stamp.epoch, [(0, new)])
      return new
    }
    let earlier = batches.first {
      $0.sequence == stamp.sequence && $0.progress.recordCount == new.recordCount
    }
    if let earlier { return earlier.progress }
    // The producer has skipped nothing, so it gets an error after which it retries.
    guard last.progress.isComplete else { throw .requestTimedOut }
    guard stamp.sequence == (last.sequence + last.progress.recordCount) & Int(Int32.max) else {
      throw .outOfOrderSequenceNumber
    }
    batches = (batches + [(stamp.sequence, new)]).suffix(Self.maxBatches)
    return new
  }
}
