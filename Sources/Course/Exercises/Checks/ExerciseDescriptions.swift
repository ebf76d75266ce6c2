import Checkers
@_spi(Checker) import LabKit
import Runner

/// Has the process of the checks describe requests, replies and outputs, because only it knows their types.
struct ExerciseDescriptions: TraceDescriptions {
  let pool: CheckPool
  var languageID: String = ""

  func written(in languageID: String) -> any TraceDescriptions {
    ExerciseDescriptions(pool: pool, languageID: languageID)
  }

  func request(_ body: [UInt8], in program: String) -> RequestDescription? {
    let name = ExerciseProgram(id: program)?.roles[0].name ?? ""
    let question = CheckQuestion.describe(program: name, body: body, languageID: languageID)
    guard
      case .description(let text, let key, let mergesRetries)? = try? pool.withProcess({
        try $0.ask(question)
      })
    else { return nil }
    return RequestDescription(
      Text(fromProgram: text), operation: mergesRetries ? [stableHash(body)] : nil,
      subjects: key.map { [Subject(.key, Text(fromProgram: $0))] } ?? [])
  }

  func reply(_ body: [UInt8], in program: String) -> Text? { request(body, in: program)?.words }

  func output(_ body: [UInt8]) -> Text? { reply(body, in: "") }

  func outputValue(_ body: [UInt8]) -> String? { output(body)?.english }

  func fieldNames(of node: Int, in program: String) -> [String] { [] }
}
