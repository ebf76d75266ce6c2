import Decisions
import Foundation
import GradebookDatabase
import HTTPSupport
import Platform
import Rosters
import Synchronization
import TerminalOutput
import WorkshopAPI

/// Exchanges codes for tokens.
final class Admissions: Sendable {
  private let classroom: Classroom
  private let limiter: Mutex<GuessLimiter> = Mutex(GuessLimiter())

  init(_ classroom: Classroom) { self.classroom = classroom }

  func admit(_ request: WebRequest, at time: Date) throws -> Admission {
    guard limiter.withLock({ $0.allows(request.address, at: time) }) else { throw Refusal.tooManyGuesses }
    let join = try request.decoded(JoinRequest.self)
    let code = Secrets.code(typedAs: join.code)
    let before = classroom.state.students
    let isRoomCode = classroom.state.roomCode.map(Secrets.hash) == Secrets.hash(code)
    guard
      let participant = try isRoomCode
        ? guest(named: join.name, request) : classroom.store.participant(withCode: code),
      let student = classroom.state.students[participant.student]
    else {
      limiter.withLock { $0.recordGuess(from: request.address, at: time) }
      throw Refusal.wrongCode
    }
    var admission = Admission(
      token: try classroom.store.newToken(for: participant, at: time), student: student.id,
      name: student.name,
      personalCode: isRoomCode ? participant.code : nil)
    if before[student.id] == nil,
      let namesake = StudentDirectory(Array(before.values)).students(named: student.name).min(by: {
        $0.id < $1.id
      })
    {
      admission.hasNamesake = true
      Screen.warn(
        "\(student.label) has the same name as \(namesake.id). If they are one person: "
          + "lab gradebook rename \(student.id) \(namesake.id.asShellWord)\(classroom.state.open.option) --reason \"…\""
      )
    }
    return admission
  }

  /// A folder that joins again stays the same guest. A name alone proves nothing, so anyone else is a new one.
  private func guest(named name: String?, _ request: WebRequest) throws -> Participant {
    if let known = try request.token.flatMap(classroom.store.participant(withToken:)) { return known }
    guard let name = try name?.asOneLine(), !name.isEmpty else { throw Refusal.nameNeeded }
    return try classroom.admitGuest(named: name)
  }
}
