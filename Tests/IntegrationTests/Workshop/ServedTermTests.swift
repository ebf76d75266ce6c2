import Decisions
import Foundation
import LabKit
import Settings
import TestSupport
import Testing
import WorkshopAPI
import WorkshopServer

struct ServedTermTests {
  /// Puts a file into the running server's queue, as its route does but with the term's time. Returns where the server keeps it.
  private func send(_ handIn: RandomTerm.HandIn, to workshop: RunningWorkshop) throws -> String {
    let term = workshop.term
    let store = try WorkshopStore(file: term.path("workshop/workshop.sqlite"))
    _ = try LabProcess.waitUntil { try store.participants().contains { $0.student == handIn.sender } }
    let sender = try #require(try store.participants().first { $0.student == handIn.sender })
    let archive = try Data(
      contentsOf: URL(fileURLWithPath: term.path("\(handIn.folder)/\(handIn.sender).tar.gz")))
    let receipt = try store.store(
      archive, from: sender, work: handIn.work, stage: nil, at: TypedDate.parse(handIn.time, in: .gmt),
      floodLimit: 60)
    try workshop.waitForIntake(of: receipt.number)
    return "workshop/uploads/\(handIn.work)/\(handIn.sender)/receipt-\(receipt.number).tar.gz"
  }

  private func restore(_ workshop: RunningWorkshop, with line: String) throws {
    workshop.kill()
    try workshop.term.shell(line)
    try workshop.restart()
    try workshop.term.gradeRecorded()
  }

  @Test(arguments: 1...RandomTerm.count)
  func `A random term has the same grades through files and through a server that is restored`(seed: UInt64)
    throws
  {
    var files = try RandomTerm(seed: seed, isChronological: true)
    var served = try RandomTerm(seed: seed, isChronological: true)
    let term = served.term
    let workshop = try RunningWorkshop(term)
    var random = RandomStream(seed: ~seed)
    let backupStep = random.next(in: 20...55)
    var paths: [String: String] = [:]
    var history: [String] = []
    var hasOlderCopy = false
    for step in 1...60 {
      let command = try files.next()
      _ = try command.run()
      let isUpload = command.handIn.map { paths[$0.folder] == nil } ?? false
      // An older gradebook lacks the instructor's later decisions too, so only uploads come between a copy and its restore.
      if hasOlderCopy, !isUpload {
        try restore(workshop, with: "mv older.sqlite gradebook.sqlite")
        history.append("restore")
        hasOlderCopy = false
      } else if !hasOlderCopy, isUpload, random.chance(partsPerMillion: 500_000) {
        try term.shell("cp gradebook.sqlite older.sqlite")
        hasOlderCopy = true
      }
      let own = try served.next()
      if let handIn = own.handIn, let path = paths[handIn.folder] {
        try term.takeInAndGrade(
          "\(path) \(["week1", "week2"].contains(handIn.work) ? "--week" : "--assignment") \(handIn.work)")
      } else if let handIn = own.handIn {
        paths[handIn.folder] = try send(handIn, to: workshop)
      } else {
        _ = try own.run()
      }
      history.append(command.description)
      if step == backupStep {
        try term.lab("gradebook backup class.tar.gz")
        try restore(
          workshop,
          with: "rm -r gradebook.sqlite* course.yaml join-codes.csv workshop && tar -xf class.tar.gz")
        history.append("backup")
      }
      try #require(try served.grades() == files.grades(), "seed \(seed):\n\(history.joined(separator: "\n"))")
    }
    #expect(history.contains("restore"))
    try files.gradeEverythingAgain()
    try term.takeInAndGrade("--week week1")
    if try !term.open().gradebook.submissions(week: "week2").isEmpty {
      try term.takeInAndGrade("--week week2")
    }
    #expect(try served.grades() == files.grades() && files.grades() == files.expectedGrades)
  }
}
