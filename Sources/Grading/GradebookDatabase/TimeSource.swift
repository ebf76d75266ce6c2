/// Where the time of a submission came from. The raw values are stored.
public enum TimeSource: String, Sendable, Codable {
  /// Recorded before the gradebook kept the source: a file's time, or `--received`.
  case unrecorded
  /// The time of a download, copy or clone. The submission came in at this time or earlier.
  case download
  /// The file's modification time.
  case file
  /// Canvas marks the file as late and does not say by how much. The time is that of the download.
  case canvasLate
  /// Canvas does not mark the file as late. The time is that of the download.
  case canvasOnTime
  /// `lab grade --received`, for many files at once.
  case received
  /// Moodle's grading worksheet.
  case moodle
  /// Gradescope's `submission_metadata.yml`.
  case gradescope
  /// The time in the name of a file from Blackboard.
  case blackboard
  /// The time in the name of a file from Brightspace.
  case brightspace
  /// The clock of `lab serve`, when it gave the receipt.
  case server
  /// A table of times from the instructor.
  case table
  /// Set by the instructor for this one submission.
  case instructor

  /// Whether the time is only an upper bound, and the submission may be late.
  public var isUncertain: Bool { self == .download || self == .canvasLate }

  /// Whether a platform recorded the time of this very file.
  public var isRecordedPerUpload: Bool { [.gradescope, .blackboard, .brightspace, .server].contains(self) }

  /// The source as screens and the log name it.
  public var description: String {
    switch self {
    case .unrecorded: "recorded earlier"
    case .download: "download time only"
    case .file: "file's time"
    case .canvasLate: "Canvas: late by an unknown amount"
    case .canvasOnTime: "Canvas: on time"
    case .received: "--received"
    case .moodle: "Moodle worksheet"
    case .gradescope: "Gradescope"
    case .blackboard: "Blackboard"
    case .brightspace: "Brightspace"
    case .server: "lab serve"
    case .table: "table of times"
    case .instructor: "set by the instructor"
    }
  }
}
