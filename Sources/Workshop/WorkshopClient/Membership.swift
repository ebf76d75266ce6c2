import CourseFolder
import Foundation
import Localization
import Platform
import WorkshopAPI

/// A course folder's link to a workshop's server. Without one, nothing leaves the machine.
package struct Membership {
  private struct Saved: Codable {
    let server: ServerAddress
    let admission: Admission
  }

  private static let fileName: String = "membership.json"

  let course: Course
  /// The server's address.
  package let server: ServerAddress
  /// Who the server says that the participant is.
  package let admission: Admission

  /// The link of a course folder; nil if it has not joined.
  package init?(of course: Course) {
    guard let data = try? Data(contentsOf: course.workshopFolder.appendingPathComponent(Self.fileName)),
      let saved = try? JSONDecoder().decode(Saved.self, from: data)
    else { return nil }
    (self.course, server, admission) = (course, saved.server, saved.admission)
  }

  /// The link of a course folder. Throws if it has not joined.
  package init(requiredOf course: Course) throws(UsageError) {
    guard let membership = Membership(of: course) else {
      throw UsageError(
        "this course folder has not joined a workshop. Ask your instructor, and type: lab join ADDRESS CODE")
    }
    self = membership
  }

  /// Exchanges a code for a token, and saves that. If the server refuses, nothing changes.
  package init(joining server: ServerAddress, _ request: JoinRequest, in course: Course) throws {
    let former = Membership(of: course).flatMap { $0.server == server ? $0 : nil }
    admission = try ServerConnection(address: server, token: former?.admission.token)
      .response(Admission.self, to: .join, body: .message(request))
    (self.course, self.server) = (course, server)
    try course.create()
    if former?.admission.student != admission.student { try leave() }
    FileSystem.makePrivateFolder(course.workshopFolder.path)
    try save(JSONEncoder().encode(Saved(server: server, admission: admission)), as: Self.fileName)
  }

  /// Deletes the token, and all that the server has sent.
  package func leave() throws {
    guard FileManager.default.fileExists(atPath: course.workshopFolder.path) else { return }
    try NotWritable.writing(course.workshopFolder) {
      try FileManager.default.removeItem(at: course.workshopFolder)
    }
  }

  func connection(timeoutSeconds: Int = 5) -> ServerConnection {
    ServerConnection(address: server, token: admission.token, timeoutSeconds: timeoutSeconds)
  }

  func file(_ name: String) -> URL { course.workshopFolder.appendingPathComponent(name) }

  /// Fails once the participant has left, so that a report in the background does not bring the folder back.
  func save(_ content: Data, as name: String) throws {
    try NotWritable.writing(file(name)) { try content.write(to: file(name), options: .atomic) }
  }

  /// Whether a name from the server stays inside the folder, and has this ending.
  static func isFileName(_ name: String, endingWith ending: String) -> Bool {
    name.hasSuffix(ending) && name.wholeMatch(of: /[\p{L}\p{N}][\p{L}\p{N}._-]{0,120}/) != nil
  }
}
