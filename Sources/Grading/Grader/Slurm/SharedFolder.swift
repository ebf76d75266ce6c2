import Foundation
import GradebookDatabase
import Platform

/// The folder that `lab` and the compute nodes share for one week. Only its owner can enter it.
///
/// An input is named by its digest, and so is its result. Both appear through a rename, so they are complete or absent.
package struct SharedFolder {
  /// The folder itself.
  package let url: URL
  let week: String

  /// Names a week's folder, which need not exist.
  package init(_ url: URL, week: String) {
    self.url = url
    self.week = week
  }

  var inputs: URL { url.appendingPathComponent("inputs") }
  var results: URL { url.appendingPathComponent("results") }
  /// A folder per submitted job, with its script, its shards and its logs.
  var jobs: URL { url.appendingPathComponent("jobs") }
  /// Exists from `--cancel` until grading starts again.
  var cancellation: URL { url.appendingPathComponent("cancelled") }

  /// What the names of this folder's jobs begin with.
  var jobPrefix: String {
    "lab-\(week)-\(SHA256.hexadecimal(url.resolvingSymlinksInPath().path.utf8).prefix(6))-"
  }

  /// Creates the folder. Throws if others could read the seed keys in it.
  func create() throws {
    let files = FileManager.default
    try? files.createDirectory(at: url.deletingLastPathComponent(), withIntermediateDirectories: true)
    FileSystem.makePrivateFolder(url.path)
    try? files.setAttributes([.posixPermissions: 0o700], ofItemAtPath: url.path)
    guard let status = try? FileStatus(atPath: url.path), status.isOwnFolder, status.mode & 0o077 == 0 else {
      throw UsageError(
        "cannot make \(url.path) a folder that only you can read. Name another place with --shared")
    }
    for folder in [inputs, results, jobs] {
      try files.createDirectory(at: folder, withIntermediateDirectories: true)
    }
    try? files.removeItem(at: cancellation)
  }

  /// Writes an input unless it is there, and returns its digest.
  func add(_ input: GradingInput) throws -> String {
    let data = try input.encoded()
    let digest = SHA256.hexadecimal(data)
    let file = inputs.appendingPathComponent(digest)
    guard (try? Data(contentsOf: file)) != data else { return digest }
    try data.writePrivately(to: file)
    return digest
  }

  /// The input with this digest; nil if it has a result, or is no longer wanted.
  package func openInput(_ digest: String) throws -> GradingInput? {
    guard !FileManager.default.fileExists(atPath: resultFile(digest).path),
      let data = try? Data(contentsOf: inputs.appendingPathComponent(digest))
    else { return nil }
    guard SHA256.hexadecimal(data) == digest else { throw LabError("the input \(digest) is damaged") }
    return try JSONDecoder().decode(GradingInput.self, from: data)
  }

  /// Writes the result of an input.
  package func add(_ attempt: FinishedAttempt, for input: String) throws {
    var file = AttemptFile(attempt: attempt, submissions: [])
    file.input = input
    try file.write(into: results)
  }

  /// Those of some inputs that have a result file.
  func finished(among inputs: some Sequence<String>) -> [String] {
    let names = Set((try? FileManager.default.contentsOfDirectory(atPath: results.path)) ?? [])
    return inputs.filter { names.contains(resultFile($0).lastPathComponent) }.sorted()
  }

  /// The result of an input; nil if its file is damaged or belongs to another input.
  func result(of input: String) -> AttemptFile? {
    (try? AttemptFile(reading: resultFile(input))).flatMap { $0.input == input ? $0 : nil }
  }

  func removeResult(of input: String) throws { try FileManager.default.removeItem(at: resultFile(input)) }

  func removeInput(_ digest: String) {
    try? FileManager.default.removeItem(at: inputs.appendingPathComponent(digest))
  }

  private func resultFile(_ input: String) -> URL {
    results.appendingPathComponent("\(week)-\(input).attempt.json")
  }
}
