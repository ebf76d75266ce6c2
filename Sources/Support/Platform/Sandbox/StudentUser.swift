import Foundation
import Glibc

/// The unprivileged account that compiles and runs student code where no sandbox is possible.
///
/// It is set in the environment, so that it holds for every process of a grading run. File permissions then keep student
/// code from the seeds and the results, but not from other student code that runs as the same user.
package struct StudentUser: Sendable {
  private static let variable = "LAB_STUDENT_USER"

  /// The account's name.
  package let name: String
  /// The words before a command that run it as this user.
  package let launcher: [String]
  private let user: uid_t
  private let group: gid_t

  /// The account that `LAB_STUDENT_USER` names, if it is set.
  ///
  /// - Throws: A `LabError` if this process cannot switch to that account.
  package static func current() throws -> StudentUser? { try found.get() }

  private static let found = Result { () throws -> StudentUser? in
    guard let name = ProcessInfo.processInfo.environment[variable], !name.isEmpty else { return nil }
    guard geteuid() == 0 else { throw LabError("\(variable) is set, but only root can run code as \(name)") }
    guard let account = getpwnam(name)?.pointee, account.pw_uid != 0 else {
      throw LabError("\(variable) is \"\(name)\", which is not an unprivileged user. Set it to nobody.")
    }
    let (user, group) = (account.pw_uid, account.pw_gid)
    // The current folder may be closed to that user, and the compiler fails without one.
    let launcher = try Sandbox.droppingPrivileges(user: user, group: group) + ["/usr/bin/env", "-C", "/"]
    return StudentUser(name: name, launcher: launcher, user: user, group: group)
  }

  /// Lets this user write in a folder.
  package func handOver(_ folder: URL) throws {
    guard lchown(folder.path, user, group) == 0 else {
      throw LabError("cannot give \(folder.path) to \(name): \(String(cString: strerror(errno)))")
    }
  }
}
