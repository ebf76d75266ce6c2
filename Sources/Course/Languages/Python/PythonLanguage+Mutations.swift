import Foundation
import Platform

extension PythonLanguage {
  private struct Found: Decodable {
    let kind: Mutation.Operator
    let start: Int
    let original: [String]
    let replacement: [String]
  }

  func mutations(_ job: BuildJob) throws -> [Mutation] {
    let output = BuildJob.products(of: job.suite, job.configuration) + "/mutations.json"
    let result = try job.run(
      command("labbuild.mutations", job) + ["\(job.place)/\(job.suite.week)", "\(job.place)/\(output)"]
        + job.studentSources(in: layout))
    guard result.succeeded else {
      throw LabError(translatable: "Python could not check the sources: \(String(result.output.suffix(600)))")
    }
    let data = try Data(contentsOf: job.course.folder.appendingPathComponent(output))
    return try JSONDecoder().decode([String: [Found]].self, from: data).sorted { $0.key < $1.key }.flatMap {
      path, found in
      Mutation.numbered(
        found.map {
          Mutation(
            path: path, kind: $0.kind, index: $0.start, original: $0.original, replacement: $0.replacement)
        })
    }
  }
}
