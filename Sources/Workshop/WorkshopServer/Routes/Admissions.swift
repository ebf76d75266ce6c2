import Foundation
import GradebookDatabase
import HTTPSupport
import Synchronization
import WorkshopAPI
import WorkshopDatabase

/// Exchanges codes for tokens.
final class Admissions: Sendable {
  private let classroom: Classroom
  private let limiter: Mutex<GuessLimiter> = Mutex(GuessLimiter())

  init(_ classroom: Classroom) { self.classroom = classroom }

  func admit(_ request: WebRequest, at time: Date) throws -> Admission {
    guard limiter.withLock({ $0.allows(request.address, at: time) }) else { throw Refusal.tooManyGuesses }
    let join = try request.decoded(JoinRequest.self)
    let code = Secrets.code(typedAs: join.code)
    let isRoomCode = classroom.state.roomCode.map(Secrets.hash) == Secrets.hash(code)
    guard
      let participant = try isRoomCode
        ? guest(named: join.name, request) : classroom.store.participant(withCode: code),
      let student = classroom.state.students[participant.student]
    else {
      limiter.withLock { $0.recordGuess(from: request.address, at: time) }
      throw Refusal.wrongCode
    }
    return Admission(
      token: try classroom.store.newToken(for: participant, at: time), student: student.id,
      name: student.name,
      personalCode: isRoomCode ? participant.code : nil)
  }

  /// A folder that joins again stays the same guest. A name alone proves nothing, so anyone else is a new one.
  private func guest(named name: String?, _ request: WebRequest) throws -> Participant {
    if let known = try request.token.flatMap(classroom.store.participant(withToken:)) { return known }
    guard let name = try name?.asOneLine(), !name.isEmpty else { throw Refusal.nameNeeded }
    return try classroom.admitGuest(named: name)
  }
}
