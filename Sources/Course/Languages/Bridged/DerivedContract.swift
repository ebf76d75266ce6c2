import Foundation
import Platform
import Synchronization

/// What `labschema` derives from the contracts of a unit's Python starter.
package struct DerivedContract: Decodable, Sendable {
  /// The JSON Schema of all its programs.
  package let schema: String
  /// The same types as a Go package.
  let go: String

  /// By the digest of the starter's sources.
  private static let known = Mutex<[UInt64: DerivedContract]>([:])

  /// Imports the starter, which is the course's own code or that of a trusted exercise.
  package static func of(_ week: any WeekPackage) throws -> DerivedContract {
    let python = PythonLanguage()
    let sources = try week.starter(in: python).appendingPathComponent(python.sourceFolder)
    let digest = try SourceFiles.digest(in: sources)
    return try known.withLock { known in
      if let contract = known[digest] { return contract }
      let launch = try CheckProgram.launch()
      let output = try Tool.output(
        of: ["/usr/bin/env", "-i", "-C", PythonLanguage.sources().path]
          + launch.environment.map { "\($0)=\($1)" } + launch.interpreter + [
            "-m", "labschema", sources.path,
          ],
        named: "labschema")
      let contract = try JSONDecoder().decode(Self.self, from: Data(output.utf8))
      known[digest] = contract
      return contract
    }
  }
}
