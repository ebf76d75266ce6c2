import Foundation
import GradebookDatabase
import Rosters
import Settings
import Submissions

/// Decides when each file was handed in.
struct SubmissionClock {
  private let options: IntakeOptions
  private let tableTimes: [String: Date]
  /// The table's times by path, for the students who sent one file.
  private var uploadTimes: [String: Date] = [:]
  private let due: Date?
  private let now = Date()
  /// The paths of files whose times are so close together that a download or a copy set them.
  private let copiedTogether: Set<String>
  private let isSingleFile: Bool

  /// No submission is older than this. Zip files without times have 1980, and build tools set 1970.
  private static let earliest = Date(timeIntervalSince1970: 946_684_800)

  /// - Parameters:
  ///   - uploads: The files that can hold code, each with the student who sent it, if that is known.
  ///   - tableTimes: The times from `options.times`, by student id.
  init(
    for uploads: [(file: FoundFile, sender: Student?)], options: IntakeOptions, tableTimes: [String: Date],
    due: Date?
  ) {
    let files = uploads.map(\.file)
    for (sender, own) in Dictionary(grouping: uploads, by: \.sender?.id) where own.count == 1 {
      uploadTimes[own[0].file.path] = sender.flatMap { tableTimes[$0] }
    }
    self.options = options
    self.tableTimes = tableTimes
    self.due = due
    isSingleFile = files.count == 1
    let sorted = files.sorted { $0.modified < $1.modified }
    var together: Set<String> = []
    for (count, seconds) in [(max(2, sorted.count), 60.0), (3, 2.0)] where count <= sorted.count {
      for start in 0...(sorted.count - count)
      where sorted[start + count - 1].modified.timeIntervalSince(sorted[start].modified) < seconds {
        together.formUnion(sorted[start..<start + count].map(\.path))
      }
    }
    copiedTogether = together
  }

  /// The time of a student's newest file.
  func time(of file: FoundFile, owners: [Student]) -> ReceivedTime {
    if let source = options.times?.source, let time = owners.compactMap({ tableTimes[$0.id] }).max() {
      return ReceivedTime(time, source)
    }
    let own = ownTime(of: file)
    guard let received = options.received, !own.source.isRecordedPerUpload else { return own }
    // One time for many files does not overrule what Canvas says about each.
    let isLate = due.map { received > $0 }
    if own.source == .canvasLate, isLate == false { return own }
    if own.source == .canvasOnTime, isLate == true, !isSingleFile { return own }
    return ReceivedTime(received, .received)
  }

  /// The table's time for the student who sent a file, which orders the files of teammates.
  func uploadTime(of file: FoundFile) -> ReceivedTime? {
    options.times.flatMap { table in uploadTimes[file.path].map { ReceivedTime($0, table.source) } }
  }

  /// Whether one file was handed in after another; nil if nothing says.
  func isNewer(_ file: FoundFile, than other: FoundFile, isChosen: (FoundFile) -> Bool) -> Bool? {
    if case .canvas(_, _, let number, _, _) = file.name.platform,
      case .canvas(_, _, let otherNumber, _, _) = other.name.platform, number != otherNumber
    {
      return number > otherNumber
    }
    if let time = uploadTime(of: file), let otherTime = uploadTime(of: other), time != otherTime {
      return time.date > otherTime.date
    }
    let (time, otherTime) = (ownTime(of: file), ownTime(of: other))
    let difference = time.date.timeIntervalSince(otherTime.date)
    if abs(difference) >= 60
      || (difference != 0 && [time, otherTime].allSatisfy { $0.source.isRecordedPerUpload })
    {
      return difference > 0
    }
    let (copy, otherCopy) = (file.ownName.copyNumber, other.ownName.copyNumber)
    if copy != otherCopy { return copy > otherCopy }
    if isChosen(file) != isChosen(other) { return isChosen(file) }
    return abs(difference) >= 2 && !time.source.isUncertain && !otherTime.source.isUncertain
      ? difference > 0 : nil
  }

  /// The time according to the file and its platform alone.
  func ownTime(of file: FoundFile) -> ReceivedTime {
    if let upload = file.upload { return ReceivedTime(upload.received, .server) }
    if let created = file.gradescope?.created { return ReceivedTime(created, .gradescope) }
    if let platform = file.name.platform, file.isNamedByPlatform,
      let date = platform.time.flatMap({ try? TypedDate.parse($0, in: options.settings.timeZone) })
    {
      return ReceivedTime(date, platform.kind == .blackboard ? .blackboard : .brightspace)
    }
    let isPossible = file.modified > Self.earliest && file.modified < now.addingTimeInterval(86_400)
    let time = isPossible ? file.modified : now
    if options.trustsFileTimes, isPossible { return ReceivedTime(time, .file) }
    if case .canvas(_, _, _, let isLate, _) = file.name.platform, file.isNamedByPlatform {
      return ReceivedTime(time, isLate ? .canvasLate : .canvasOnTime)
    }
    let isFromPlatform = file.name.platform != nil || file.gradescope != nil
    let isDownloadTime = !isPossible || isFromPlatform || file.isClone || copiedTogether.contains(file.path)
    return ReceivedTime(time, isDownloadTime ? .download : .file)
  }
}
