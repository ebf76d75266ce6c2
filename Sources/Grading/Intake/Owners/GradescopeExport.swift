import Foundation
import GradebookDatabase
import Platform
import Settings
import Yams

/// Who handed in what and when, from the `submission_metadata.yml` of a Gradescope export.
package struct GradescopeExport {
  package static let fileName = "submission_metadata.yml"
  /// The file holds each autograder's output too.
  private static let maxBytes = 200_000_000

  struct Submission: Equatable {
    /// Several, if they handed in together.
    var students: [Student] = []
    var created: Date?
  }

  /// By the name of the folder.
  private(set) var submissions: [String: Submission] = [:]

  /// Reads the metadata in a folder. A folder without the file has none.
  ///
  ///     submission_1234:
  ///       :submitters:
  ///       - :name: Anna Lee
  ///         :sid: '20261234'
  ///         :email: anna@example.edu
  ///       :created_at: 2026-04-26 17:34:00.861687000 Z
  init(in folder: String) throws(SettingsError) {
    let file = (folder as NSString).appendingPathComponent(Self.fileName)
    guard let size = try? FileManager.default.attributesOfItem(atPath: file)[.size] as? Int else { return }
    guard size <= Self.maxBytes else {
      throw SettingsError(
        file: file, line: nil, words: "it is larger than \(Self.maxBytes.megabytes), the limit")
    }
    let document: Node?
    do {
      document = try compose(yaml: FileText.decode(Data(contentsOf: URL(fileURLWithPath: file))), .basic)
    } catch let problem as FileProblem {
      throw SettingsError(file: file, line: problem.line, words: problem.reason)
    } catch {
      throw SettingsError(
        file: file, line: nil,
        words: "it cannot be read as YAML. Export the submissions again. \("\(error)".prefix(300))")
    }
    for (key, entry) in document?.mapping ?? [:] {
      guard let name = key.scalar?.string else { continue }
      let created = Self.text("created_at", in: entry)
      submissions[name] = Submission(
        students: Self.value("submitters", in: entry)?.sequence?.map(Self.student) ?? [],
        created: try? TypedDate.parse(created, in: .gmt))
    }
  }

  /// Gradescope's student number, or else the e-mail address, is the id.
  private static func student(_ submitter: Node) -> Student {
    let (id, email) = (text("sid", in: submitter), text("email", in: submitter))
    return Student(id: id.isEmpty ? email : id, name: text("name", in: submitter), email: email)
  }

  /// Ruby writes its symbols as ":name".
  private static func value(_ key: String, in node: Node) -> Node? {
    node.mapping?.first { $0.key.scalar?.string == ":" + key || $0.key.scalar?.string == key }?.value
  }

  private static func text(_ key: String, in node: Node) -> String {
    guard let scalar = value(key, in: node)?.scalar else { return "" }
    // Ruby writes text of an unknown encoding, such as a Korean name, in Base64.
    if "\(scalar.tag)".hasSuffix("binary"),
      let data = Data(base64Encoded: scalar.string, options: .ignoreUnknownCharacters)
    {
      return String(decoding: data, as: UTF8.self)
    }
    return ["~", "null"].contains(scalar.string) ? "" : scalar.string
  }
}
