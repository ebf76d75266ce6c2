import LabKit

extension Trial {
  /// For an observer: what the trace shows of the message that was sent last.
  package var lastMessageBody: ArraySlice<UInt8>? { reader.messageBody }

  func consume(_ batch: [UInt8]) throws {
    guard !batch.isEmpty else { return }
    digest.add(batch)
    recording?.append(contentsOf: batch)
    // Held for the whole batch, not taken up anew for every record.
    let observers = observers.all
    let seesOnlyNews = !self.observers.needEverything
    var wire = WireReader(batch)
    while let tag = try reader.nextTag(&wire) {
      if seesOnlyNews, tag == .timerSet, counts.storm.place != nil {
        counts.recordsSeen += 1
        counts.storm.see(try reader.record(tag, &wire))
        continue
      }
      if seesOnlyNews, let effect = try reader.passEffect(tag, &wire) {
        counts.recordsSeen += 1
        counts.hasSeenFault = counts.hasSeenFault || effect.fate != SendFate.ordinary.rawValue
        if tag == .sent { countSent(effect.name) }
        if tag == .persisted { counts.persistCount += 1 }
        continue
      }
      if seesOnlyNews, !showsNextCall, try reader.passCall(tag, &wire) {
        counts.recordsSeen += 1
        noteEvent(at: reader.timeMicroseconds)
        continue
      }
      let record = try reader.record(tag, &wire)
      let time = reader.timeMicroseconds
      counts.recordsSeen += 1
      counts.hasSeenFault = counts.hasSeenFault || record.isFault
      if record.isEvent { noteEvent(at: time) }
      switch record {
      case .started, .crashed, .paused, .resumed, .faultChanged:
        wholeness.see(record, at: time)
        coverageRecorder?.see(record, at: time)
      case .delivered, .timerFired, .requested, .sent, .timerSet, .timerCancelled, .persisted, .replied,
        .output, .status, .log, .lost, .continued, .weighed, .diskWeighed, .source:
        break
      }
      switch record {
      case .started(let node, _) where isUp.indices.contains(node):
        isUp[node] = true
        boots[node] += 1
        showsNextCall = true
      case .crashed(let node, _) where isUp.indices.contains(node): isUp[node] = false
      case .status(let node, let fields) where statuses.indices.contains(node): statuses[node] = fields
      case .sent(_, let kind, _): countSent(kind)
      case .weighed(let node, let bytes) where counts.bytesSent.indices.contains(node):
        counts.bytesSent[node] += bytes
      case .diskWeighed(let node, let bytes) where counts.bytesOnDisk.indices.contains(node):
        counts.bytesOnDisk[node] = bytes
      case .persisted: counts.persistCount += 1
      case .output: showsNextCall = true
      case .delivered, .timerFired, .requested: showsNextCall = false
      case .replied(_, _, let operation, true, let body):
        if replies.updateValue((time, body), forKey: operation) == nil { answeredRequests.append(operation) }
      case .timerSet: counts.storm.see(record)
      case .started, .timerCancelled, .replied, .status, .log, .crashed, .paused, .resumed, .lost,
        .faultChanged, .continued, .weighed, .diskWeighed, .source:
        break
      }
      if observers.isEmpty { continue }
      do {
        let event = self.observers.reader.event(for: record, at: time)
        for observer in observers { try observer.see(event) }
      } catch {
        (shrinking.isUnconditional, shrinking.isFoundInTrace) = (true, true)
        throw error
      }
    }
    if let event = alterations.stormEvent, counts.storm.place?.events == event { try endMessageStorm() }
  }

  private func noteEvent(at time: Int) {
    counts.addEvent(at: time, recordedBytes: recording?.count ?? 0)
  }

  private func countSent(_ words: String) {
    // Where a run is drawn, its messages are told with what they say.
    let kind = recording == nil ? words : TraceMessage.kind(in: words)
    counts.addMessage(ofKind: kind)
  }
}
