import Foundation
import TestSupport
import Testing
import WorkshopAPI

extension RunningWorkshop {
  /// Two assignments with teams in week 1, worth 15 and 20 points.
  static let teamSettings: String = """
    time_zone: UTC
    teams: yes
    assignments:
      hw1: {stages: [1A], due: 2090-01-01}
      hw2: {stages: [1B], due: 2090-02-01}

    """

  /// Sends code that `Term` understands, and grades it once it is recorded.
  @discardableResult func handIn(
    _ code: String, from student: String, for work: String = "hw1", form: String = ""
  ) throws -> Receipt {
    let receipt = try client.send(
      .submit, "?work=" + work, token: token(of: student), body: Self.archive(code, form: form)
    ).decoded(Receipt.self)
    try waitForIntake(of: receipt.number)
    return receipt
  }

  func waitForIntake(of receipt: Int64) throws {
    try #require(
      LabProcess.waitUntil { process.errorsSoFar.contains("  receipt \(receipt), ") },
      "\(process.errorsSoFar)")
    try term.gradeRecorded()
  }

  /// A participant's folder that has joined, with week 1 in Swift and its form.
  func laptop(of student: String, code: String? = "all", form: String = "") throws -> Term {
    let laptop = Term(in: try Scratch.folder())
    try laptop.lab("start week1 --swift")
    try laptop.lab("join \(url) \(self.code(of: student))")
    try laptop.write(form + SampleFiles.submissionForm, to: "week1/SUBMISSION.md")
    if let code { try laptop.write("// " + code, to: "week1/Sources/Raft/Code.swift") }
    return laptop
  }

  func warnings() throws -> String {
    (try client.send(.board, token: boardToken).json["warnings"] as? [String] ?? []).joined(separator: "\n")
  }
}
